#pragma once

// What the oracle tests share: free ports, processes that end with the test, and a plain HTTP
// client that hides nothing (no redirects, no retries, headers as sent).

#include "support/installed.h"

#include <QCoreApplication>
#include <QElapsedTimer>
#include <QEventLoop>
#include <QFile>
#include <QFileInfo>
#include <QHostAddress>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QRandomGenerator>
#include <QTcpServer>
#include <QTcpSocket>
#include <QTemporaryDir>
#include <QTest>
#include <QTimer>
#include <QUdpSocket>

#include <algorithm>
#include <functional>
#include <set>

namespace halab::test {

/// In milliseconds. What takes longer hangs: no test depends on anything being quicker.
inline constexpr int hangLimit = 60'000;

/// Our own program.
inline QString ourProgram()
{
    const auto folder = qEnvironmentVariable("HALAB_BIN_DIR");
    return (folder.isEmpty() ? QCoreApplication::applicationDirPath() : folder) + "/halab";
}

/// A port that is free on 127.0.0.1 for TCP and UDP, not given out before by this process.
inline int freePort()
{
    static std::set<int> given;
    for (int attempt = 0; attempt < 100; ++attempt) {
        QTcpServer tcp;
        QUdpSocket udp;
        // Below those that the system gives to connections: one of them could take it before the program starts.
        constexpr int from = 12'000, count = 20'000;
        const auto wanted = static_cast<quint16>(from + QRandomGenerator::system()->bounded(count));
        if (!tcp.listen(QHostAddress::LocalHost, wanted))
            continue;
        const int port = tcp.serverPort();
        if (udp.bind(QHostAddress::LocalHost, static_cast<quint16>(port)) && given.insert(port).second)
            return port;
    }
    return 0;
}

inline QString local(int port) { return QStringLiteral("127.0.0.1:%1").arg(port); }

/// Asks until it is true, at most `milliseconds`. In between, this process's own servers answer at once.
/// A question costs both sides processor time, so a long wait asks less often, and so does a slow question.
inline bool eventually(const std::function<bool()>& condition, int milliseconds = hangLimit)
{
    constexpr qint64 pauseMin = 5, pauseMax = 200, partOfTheWait = 8;
    QElapsedTimer waited;
    waited.start();
    while (true) {
        const auto before = waited.elapsed();
        if (condition())
            return true;
        if (before >= milliseconds)
            return false;
        const auto pause = std::max(before / partOfTheWait, waited.elapsed() - before);
        QEventLoop loop;
        QTimer::singleShot(static_cast<int>(std::clamp(pause, pauseMin, pauseMax)), &loop, &QEventLoop::quit);
        loop.exec();
    }
}

struct HttpAnswer {
    int status = 0; ///< 0: no answer
    QList<QPair<QByteArray, QByteArray>> headers;
    QByteArray body;

    /// All values of a header, joined as one list.
    QByteArray header(const QByteArray& name) const
    {
        QByteArrayList values;
        for (const auto& [key, value] : headers)
            if (key.toLower() == name.toLower())
                values << value;
        return values.join(", ");
    }
    QJsonDocument json() const { return QJsonDocument::fromJson(body); }
};

inline QByteArray unchunked(QByteArray bytes)
{
    QByteArray out;
    while (true) {
        const auto end = bytes.indexOf("\r\n");
        const int size = end < 0 ? 0 : bytes.left(end).toInt(nullptr, 16);
        if (size <= 0)
            return out;
        out += bytes.mid(end + 2, size);
        bytes.remove(0, end + 2 + size + 2);
    }
}

inline HttpAnswer answerOf(const QByteArray& bytes)
{
    HttpAnswer answer;
    const auto split = bytes.indexOf("\r\n\r\n");
    const auto lines = bytes.left(split).split('\n');
    if (split < 0 || lines.isEmpty())
        return {};
    answer.status = lines[0].split(' ').value(1).toInt();
    for (int i = 1; i < lines.size(); ++i)
        answer.headers.append(
            {lines[i].left(lines[i].indexOf(':')).trimmed(), lines[i].mid(lines[i].indexOf(':') + 1).trimmed()});
    answer.body = bytes.mid(split + 4);
    if (answer.header("Transfer-Encoding") == "chunked")
        answer.body = unchunked(answer.body);
    return answer;
}

inline HttpAnswer http(int port, const QByteArray& method, const QByteArray& target, const QByteArray& body = {},
    QList<QPair<QByteArray, QByteArray>> headers = {}, int milliseconds = hangLimit)
{
    QTcpSocket socket;
    socket.connectToHost(QHostAddress::LocalHost, static_cast<quint16>(port));
    if (!socket.waitForConnected(milliseconds))
        return {};
    QByteArray request = method + " " + target + " HTTP/1.1\r\nHost: 127.0.0.1\r\nConnection: close\r\n";
    if (!body.isEmpty() || method == "POST")
        request += "Content-Length: " + QByteArray::number(body.size()) + "\r\n";
    for (const auto& [name, value] : headers)
        request += name + ": " + value + "\r\n";
    socket.write(request + "\r\n" + body);
    QElapsedTimer timer;
    timer.start();
    QByteArray bytes;
    while (socket.state() != QAbstractSocket::UnconnectedState && timer.elapsed() < milliseconds) {
        socket.waitForReadyRead(100);
        bytes += socket.readAll();
    }
    bytes += socket.readAll();
    return answerOf(bytes);
}

inline HttpAnswer post(int port, const QByteArray& target, const QByteArray& json)
{
    return http(port, "POST", target, json, {{"Content-Type", "application/json"}});
}

/// A program under test; ends with its object, by its own process id. One of ours answers as the release that the tests
/// compare with, unless it is told which.
class Program {
public:
    Program(const QString& program, QStringList arguments, const QString& folder = {})
    {
        if (program == ourProgram() && arguments.value(0) == "alertmanager")
            arguments.insert(1, "--like=" + comparedAlertmanager());
        if (program == ourProgram() && arguments.value(0) == "prometheus" && comparedPrometheus() != "2.42" &&
            arguments.filter("--like").isEmpty())
            arguments.insert(1, "--like=" + comparedPrometheus());
        if (!folder.isEmpty())
            m_process.setWorkingDirectory(folder);
        // A file, not a pipe: nobody reads while a test waits, and a program must not wait for its log.
        m_process.setStandardErrorFile(m_logFile.filePath("log"));
        m_process.start(program, arguments);
        m_process.waitForStarted(hangLimit);
    }
    ~Program()
    {
        if (!stop(5000))
            kill();
    }

    /// SIGTERM; whether it was gone in time.
    bool stop(int milliseconds = hangLimit)
    {
        if (m_process.state() == QProcess::NotRunning)
            return true;
        m_process.terminate();
        return m_process.waitForFinished(milliseconds);
    }
    /// SIGKILL, and waits until it is gone.
    void kill()
    {
        m_process.kill();
        waitForEnd();
    }
    /// SIGTERM, without waiting.
    void terminate() { m_process.terminate(); }
    bool isRunning() const { return m_process.state() != QProcess::NotRunning; }
    bool waitForEnd(int milliseconds = hangLimit)
    {
        return m_process.state() == QProcess::NotRunning || m_process.waitForFinished(milliseconds);
    }
    int exitCode() const { return m_process.exitCode(); }
    qint64 pid() const { return m_process.processId(); }
    QByteArray log()
    {
        QFile file(m_logFile.filePath("log"));
        m_log = file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
        return m_log;
    }
    /// The log, for a failure's message.
    const char* why()
    {
        log();
        return m_log.constData();
    }
    QByteArray output() { return m_process.readAllStandardOutput(); }

    /// Whether its HTTP answers in time.
    bool isReady(int port, int milliseconds = hangLimit)
    {
        return eventually([&] { return !isRunning() || http(port, "GET", "/-/ready", {}, {}, 5000).status == 200; },
                   milliseconds) &&
            isRunning();
    }

private:
    QTemporaryDir m_logFile;
    QProcess m_process;
    QByteArray m_log;
};

/// Runs a command to its end.
struct Ran {
    int code = -1;
    QByteArray out, err;
};
inline Ran run(const QString& program, const QStringList& arguments, int milliseconds = hangLimit)
{
    QProcess process;
    process.start(program, arguments);
    if (!process.waitForFinished(milliseconds)) {
        process.kill();
        process.waitForFinished(1000);
        return {};
    }
    return {.code = process.exitCode(), .out = process.readAllStandardOutput(), .err = process.readAllStandardError()};
}

inline void writeFile(const QString& path, const QByteArray& bytes)
{
    QFile file(path);
    if (!file.open(QIODevice::WriteOnly) || file.write(bytes) != bytes.size())
        qFatal("cannot write %s", qPrintable(path));
}

} // namespace halab::test
