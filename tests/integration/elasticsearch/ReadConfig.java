// SPDX-FileCopyrightText: 2026 the steadfast.ha authors
// SPDX-License-Identifier: GPL-3.0-or-later

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.elasticsearch.common.Strings;
import org.elasticsearch.common.settings.Settings;
import org.elasticsearch.node.InternalSettingsPreparer;
import org.elasticsearch.xcontent.XContentFactory;

/** Prints as JSON what the server's classes read in each subdirectory of args[0]; null where they refuse the file. */
public class ReadConfig {
    public static void main(String[] args) throws Exception {
        Map<String, Object> results = new TreeMap<>();
        for (Path directory : Files.newDirectoryStream(Path.of(args[0]))) {
            Path yml = directory.resolve("elasticsearch.yml");
            results.put(directory.getFileName().toString(), Files.exists(yml) ? readSettings(yml) : readOptions(directory, args[1]));
        }
        System.out.println(Strings.toString(XContentFactory.jsonBuilder().map(results)));
    }

    static Object readSettings(Path yml) throws Exception {
        Settings settings;
        try {
            settings = load(yml).replacePropertyPlaceholders().build();
        } catch (RuntimeException | InvocationTargetException error) {
            return null;
        }
        var field = Settings.class.getDeclaredField("settings");
        field.setAccessible(true);
        return field.get(settings);
    }

    static Settings.Builder load(Path yml) throws Exception {
        Settings.Builder builder = Settings.builder();
        for (Method method : InternalSettingsPreparer.class.getDeclaredMethods()) {
            // Version 8 replaces variables of the environment in the text, before it parses that.
            if (method.getName().equals("loadConfigWithSubstitutions")) {
                method.setAccessible(true);
                method.invoke(null, builder, yml, (Function<String, String>) System::getenv);
                return builder;
            }
        }
        return builder.loadFromPath(yml);
    }

    static Object readOptions(Path directory, String className) throws Exception {
        Class<?> parser = Class.forName(className);
        var constructor = parser.getDeclaredConstructor();
        constructor.setAccessible(true);
        Method read = parser.getDeclaredMethod("readJvmOptionsFiles", Path.class);
        read.setAccessible(true);
        try {
            return read.invoke(constructor.newInstance(), directory);
        } catch (InvocationTargetException error) {
            return null;
        }
    }
}
