import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.Socket;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Makes the calls of the lab on an adapter: a class with a constructor for host (String), port (int) and the name of
 * the lock (String), and the methods boolean tryLock(long ttlMillis) and void unlock(). Optional are
 * boolean lock(long ttlMillis, long limitMillis), long token() and boolean isLost(). All calls come from the same thread.
 * It needs Java 8 and no library.
 */
public final class LabRunner {
    private final InputStream in;
    private final OutputStream out;
    private final Constructor<?> constructor;
    private final Method tryLock, unlock;
    private final Method wait, token, isLost; // null: the adapter has none
    private Object lock;

    public static void main(String[] args) throws Exception {
        try {
            new LabRunner(System.getenv("JAVA_LOCK")).run();
        } catch (EOFException e) {
            System.exit(0); // the lab has ended
        } catch (ReflectiveOperationException | LinkageError e) {
            System.err.write((describe(e) + "\n").getBytes(StandardCharsets.UTF_8));
        }
        System.exit(1); // also if the adapter has started threads
    }

    private LabRunner(String adapter) throws ReflectiveOperationException, IOException {
        Class<?> type = Class.forName(adapter);
        constructor = type.getDeclaredConstructor(String.class, int.class, String.class);
        constructor.setAccessible(true); // the class and its constructor need not be public
        tryLock = find(type, "tryLock", long.class);
        unlock = find(type, "unlock");
        if (tryLock == null || unlock == null) {
            throw new NoSuchMethodException(adapter + " needs the public methods tryLock(long) and unlock()");
        }
        wait = find(type, "lock", long.class, long.class);
        token = find(type, "token");
        isLost = find(type, "isLost");
        Socket socket = new Socket(host(), port());
        socket.setTcpNoDelay(true);
        in = new BufferedInputStream(socket.getInputStream());
        out = socket.getOutputStream();
    }

    private static Method find(Class<?> type, String name, Class<?>... parameters) {
        try {
            Method method = type.getMethod(name, parameters);
            method.setAccessible(true);
            return method;
        } catch (NoSuchMethodException e) {
            return null;
        }
    }

    private static String host() { return System.getenv("REDIS_HOST"); }

    private static int port() { return Integer.parseInt(System.getenv("REDIS_PORT")); }

    private void run() throws IOException {
        while (true) {
            String[] call = ((String) ((Object[]) send("BLPOP", "lab:calls", "0"))[1]).split(" ", 2);
            String result;
            try {
                result = execute(call[0], call.length > 1 ? call[1] : "");
            } catch (InvocationTargetException e) {
                result = "error " + describe(e.getCause());
            } catch (Exception e) {
                result = "error " + e;
            }
            send("RPUSH", "lab:results", result);
        }
    }

    /** Java ignores paths that do not exist. Describes an error, with those that can be its cause. */
    private static String describe(Throwable error) throws IOException {
        List<String> missing = new ArrayList<>();
        if (error instanceof ClassNotFoundException || error instanceof NoClassDefFoundError) {
            for (String path : System.getenv("CLASSPATH").split(File.pathSeparator)) {
                if (!new File(path.replaceFirst("\\*$", "")).exists() && !path.isEmpty() && !path.equals("*")) {
                    missing.add(path);
                }
            }
        }
        String format = URLDecoder.decode(System.getenv("LAB_MISSING_PATHS"), "UTF-8"); // in the language of the lab
        return missing.isEmpty() ? error.toString() : String.format(format, error, String.join(", ", missing));
    }

    private String execute(String call, String argument) throws Exception {
        switch (call) {
            case "new":
                if (lock instanceof AutoCloseable) {
                    ((AutoCloseable) lock).close();
                }
                lock = constructor.newInstance(host(), port(), argument);
                return "ok" + (wait == null ? "" : " lock") + (token == null ? "" : " token") + (isLost == null ? "" : " lost");
            case "try":
                return String.valueOf(tryLock.invoke(lock, Long.parseLong(argument)));
            case "lock":
                String[] times = argument.split(" ");
                return String.valueOf(wait.invoke(lock, Long.parseLong(times[0]), Long.parseLong(times[1])));
            case "unlock":
                unlock.invoke(lock);
                return "ok";
            case "token":
                return String.valueOf(token.invoke(lock));
            case "lost":
                return String.valueOf(isLost.invoke(lock));
            default:
                return "error this adapter has no " + call;
        }
    }

    /** Sends a command to Redis, and returns the reply: a String, or an array. */
    private Object send(String... command) throws IOException {
        StringBuilder text = new StringBuilder("*" + command.length + "\r\n");
        for (String word : command) {
            text.append('$').append(word.getBytes(StandardCharsets.UTF_8).length).append("\r\n").append(word).append("\r\n");
        }
        out.write(text.toString().getBytes(StandardCharsets.UTF_8));
        return read();
    }

    private Object read() throws IOException {
        String line = readLine();
        int size = line.charAt(0) == '*' || line.charAt(0) == '$' ? Integer.parseInt(line.substring(1)) : 0;
        switch (line.charAt(0)) {
            case '*':
                Object[] values = new Object[size];
                for (int i = 0; i < size; i++) {
                    values[i] = read();
                }
                return values;
            case '$':
                byte[] text = new byte[size];
                for (int i = 0; i < size; i++) {
                    text[i] = (byte) readByte();
                }
                readLine();
                return new String(text, StandardCharsets.UTF_8);
            default:
                return line.substring(1);
        }
    }

    private String readLine() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int c = readByte(); c != '\n'; c = readByte()) {
            line.append((char) c);
        }
        return line.substring(0, line.length() - 1);
    }

    private int readByte() throws IOException {
        int c = in.read();
        if (c < 0) {
            throw new EOFException();
        }
        return c;
    }
}
