#pragma once

// A real Prometheus and ours with the same configuration, flags and samples, and questions that both must answer alike:
// status, headers and body.

#include "oracle/processes.h"
#include "support/remote_write.h"

#include <QDateTime>

namespace halab::test {

/// `{T}` in its target is PrometheusPair::time, in seconds.
struct ApiRequest {
    QByteArray method, target, body;
    QList<QPair<QByteArray, QByteArray>> headers = {};

    QByteArray name() const
    {
        QByteArray text = method + " " + target.left(500) + (body.isEmpty() ? "" : " " + body.left(500).toPercentEncoding(" =&[]{}:;,/\""));
        for (const auto& [key, value] : headers)
            text += " " + key + ": " + value;
        return text;
    }
};

class PrometheusPair {
public:
    static bool isInstalled() { return !findInstalledProgram("prometheus").isEmpty() && QFileInfo::exists(ourProgram()); }

    /// Empty, or why the two did not start. `{who}` in the configuration is `real` or `ours`.
    QByteArray start(const QByteArray& configuration, const QStringList& flags)
    {
        configure(configuration);
        const auto run = [&](const char* who, const QString& program, QStringList arguments) {
            arguments << "--config.file=" + m_folder.filePath(QString(who) + ".yml")
                      << "--web.listen-address=" + local(who == QByteArray("real") ? realPort : ourPort)
                      << "--storage.tsdb.path=" + m_folder.filePath(who);
            return std::make_unique<Program>(program, arguments + flags);
        };
        real = run("real", findInstalledProgram("prometheus"), {});
        ours = run("ours", ourProgram(), {"prometheus"});
        if (!real->isReady(realPort))
            return real->log();
        return ours->isReady(ourPort) ? QByteArray() : ours->log();
    }

    /// What both read at their next reload.
    void configure(const QByteArray& configuration) const
    {
        for (const char* who : {"real", "ours"})
            writeFile(m_folder.filePath(QString(who) + ".yml"), QByteArray(configuration).replace("{who}", who));
    }

    /// A WriteRequest to both; empty, or what one of them said.
    QByteArray write(const std::string& message) const
    {
        for (const int port : {realPort, ourPort})
            if (const auto answer = http(port, "POST", "/api/v1/write", QByteArray::fromStdString(wire::body(message)));
                answer.status != 204)
                return QByteArray::number(answer.status) + " " + answer.body;
        return {};
    }

    /// Asks both, tells of a difference and counts it.
    void ask(ApiRequest question)
    {
        question.target.replace("{T}", QByteArray::number(time / 1000));
        const auto answer = [&](int port) {
            return text(http(port, question.method, question.target, question.body, question.headers));
        };
        compare(question.name(), answer(realPort), answer(ourPort));
    }
    void get(const QByteArray& target) { ask({"GET", target, {}}); }
    void compare(const QByteArray& what, const QByteArray& theirs, const QByteArray& mine)
    {
        if (theirs == mine)
            return;
        ++m_different;
        qWarning().noquote() << what << "\n--- real\n" << theirs.left(1500) << "\n--- ours\n" << mine.left(1500);
    }
    /// Differences since the last call.
    int different() { return std::exchange(m_different, 0); }

    int realPort = freePort(), ourPort = freePort();
    std::unique_ptr<Program> real, ours;
    /// Of the newest samples, in milliseconds: a whole minute that is over.
    qint64 time = QDateTime::currentMSecsSinceEpoch() / 60'000 * 60'000 - 60'000;

private:
    static QByteArray text(const HttpAnswer& answer)
    {
        QByteArray text = "status " + QByteArray::number(answer.status) + "\n";
        for (const char* header : {"Content-Type", "Allow", "Location", "Content-Encoding", "Vary", "X-Content-Type-Options",
                 "Access-Control-Allow-Origin", "Access-Control-Allow-Methods", "Access-Control-Allow-Headers",
                 "Access-Control-Expose-Headers"})
            if (const QByteArray value = answer.header(header); !value.isEmpty())
                text += header + QByteArray(": ") + value + "\n";
        return text + (answer.header("Content-Encoding").isEmpty() ? withOnePlace(withoutTimings(answer.body)) : QByteArray("(compressed)"));
    }
    /// Durations of statistics differ from run to run.
    static QByteArray withoutTimings(QByteArray body)
    {
        const auto from = body.indexOf("\"timings\":{");
        return from < 0 ? body : body.remove(from, body.indexOf('}', from) - from);
    }
    /// Where a query without any time is stopped is chance in the original.
    static QByteArray withOnePlace(QByteArray body)
    {
        return body.replace("query timed out in query execution", "query timed out in query queue");
    }

    QTemporaryDir m_folder;
    int m_different = 0;
};

} // namespace halab::test
