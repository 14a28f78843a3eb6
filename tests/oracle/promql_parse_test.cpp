// Random expressions, read by ours and by a real Prometheus: the same formatted text, or the same error at the same
// place. HALAB_CASES says how many, HALAB_SEED which.

#include "oracle/config_random.h"
#include "oracle/processes.h"
#include "oracle/promql/answers.h"
#include "oracle/promql_random.h"
#include "prometheus/traits.h"
#include "promql/engine.h"
#include "promql/parser.h"
#include "promql/prettify.h"
#include "support/registry.h"

#include <memory>

using namespace halab::test;

class PromqlParseTest : public QObject {
    Q_OBJECT
    static constexpr int usualCases = 3000;
    QTemporaryDir m_folder;
    std::unique_ptr<Program> m_real;
    std::unique_ptr<QTcpSocket> m_socket;
    int m_port = 0;

    /// Of the release that the real program is of (HALAB_LIKE).
    static const halab::promql::Semantics& semantics()
    {
        return *halab::prometheus::releaseFor(comparedPrometheus().toStdString()).semantics;
    }

    /// Later versions forget the quotes of some names that they write, and do not read them again. Ours has them.
    static bool sameWithoutQuotes(QByteArray mine, QByteArray theirs)
    {
        return theirs.startsWith("formatted") && comparedPrometheus() != "2.42" && mine.replace('"', "") == theirs.replace('"', "");
    }

    static QByteArray ours(const QByteArray& text)
    {
        const auto expr = halab::promql::parseExpr(text.toStdString(), semantics());
        return QByteArray::fromStdString(
            expr ? "formatted " + halab::promql::prettify(**expr) : "error " + expr.error().message);
    }

    /// What the answers to format_query say, for many texts over one connection.
    QByteArrayList real(const QByteArrayList& texts, const QByteArray& path)
    {
        QByteArrayList out;
        QByteArray requests;
        for (const auto& text : texts) {
            const auto body = "query=" + text.toPercentEncoding();
            requests += "POST " + path + " HTTP/1.1\r\nHost: x\r\nContent-Type: application/x-www-form-urlencoded\r\n"
                "Content-Length: " + QByteArray::number(body.size()) + "\r\n\r\n" + body;
        }
        m_socket->write(requests);
        QByteArray bytes;
        while (out.size() < texts.size()) {
            if (!takeAnswer(bytes, out)) {
                if (!m_socket->waitForReadyRead(hangLimit))
                    return out;
                bytes += m_socket->readAll();
            }
        }
        return out;
    }

    /// Takes one whole answer off the bytes.
    static bool takeAnswer(QByteArray& bytes, QByteArrayList& out)
    {
        const auto split = bytes.indexOf("\r\n\r\n");
        if (split < 0)
            return false;
        const auto head = bytes.left(split).toLower();
        const auto begin = split + 4;
        QByteArray body;
        qsizetype end = 0;
        if (const auto length = head.indexOf("content-length: "); length >= 0) {
            const auto lineEnd = head.indexOf('\r', length);
            end = begin + head.mid(length + 16, lineEnd < 0 ? -1 : lineEnd - length - 16).toLongLong();
            if (bytes.size() < end)
                return false;
            body = bytes.mid(begin, end - begin);
        } else {
            const auto last = bytes.indexOf("\r\n0\r\n\r\n", begin);
            if (last < 0)
                return false;
            end = last + 7;
            body = unchunked(bytes.mid(begin, end - begin));
        }
        bytes.remove(0, end);
        const auto answer = QJsonDocument::fromJson(body).object();
        QByteArray said = answer["status"] == "success" ? "formatted " + answer["data"].toString().toUtf8()
                                                        : "error " + answer["error"].toString().toUtf8();
        out << said.replace("invalid parameter \"query\": ", "").replace("invalid parameter \"match[]\": ", "");
        return true;
    }

private Q_SLOTS:
    void initTestCase()
    {
        if (findInstalledProgram("prometheus").isEmpty())
            QSKIP("prometheus is not installed");
        m_port = freePort();
        writeFile(m_folder.filePath("prometheus.yml"), "global: {}\n");
        m_real = std::make_unique<Program>(findInstalledProgram("prometheus"),
            QStringList{"--config.file=" + m_folder.filePath("prometheus.yml"),
                "--storage.tsdb.path=" + m_folder.filePath("data"), "--web.listen-address=" + local(m_port)});
        QVERIFY2(m_real->isReady(m_port), m_real->why());
        m_socket = std::make_unique<QTcpSocket>();
        m_socket->connectToHost(QHostAddress::LocalHost, static_cast<quint16>(m_port));
        QVERIFY(m_socket->waitForConnected(hangLimit));
    }

    void formatsAndRefusesAlike()
    {
        const auto seed = RandomConfig::seed();
        const int cases = RandomConfig::cases(usualCases);
        qInfo("HALAB_SEED=%u HALAB_CASES=%d", seed, cases);
        RandomPromql random(seed);
        int formatted = 0;
        for (int done = 0; done < cases;) {
            QByteArrayList texts;
            for (int i = 0; i < 50 && done < cases; ++i, ++done)
                if (const auto text = random.any(); !text.isEmpty())
                    texts << text;
            const auto answers = real(texts, "/api/v1/format_query");
            QCOMPARE(answers.size(), texts.size());
            for (int i = 0; i < texts.size(); ++i) {
                formatted += answers[i].startsWith("formatted") ? 1 : 0;
                // JSON has no bytes that are not UTF-8.
                const auto got = QString::fromUtf8(ours(texts[i])).toUtf8();
                QVERIFY2(withoutOperatorPosition(got.toStdString()) == withoutOperatorPosition(answers[i].toStdString())
                        || sameWithoutQuotes(got, answers[i]),
                    ("seed " + QByteArray::number(seed) + "\n" + texts[i] + "\nreal " + answers[i] + "\nours " + got).constData());
            }
        }
        QVERIFY2(formatted > cases / 20, "hardly a right expression among them");
    }

    /// What ours writes is read again as the same, in both forms.
    void printedFormsMeanTheSame()
    {
        const auto seed = RandomConfig::seed();
        RandomPromql random(seed);
        int comparedCount = 0;
        for (int i = 0; i < usualCases; ++i) {
            const auto text = random.right(4).toStdString();
            const auto expr = halab::promql::parseExpr(text, semantics());
            if (!expr)
                continue;
            const auto printed = halab::promql::printExpr(**expr);
            // The original's printer writes a sign that binds less than the power: +Inf ^ 2 is read as +(Inf ^ 2).
            if (printed.find("Inf ^") != std::string::npos)
                continue;
            for (const auto& form : {printed, halab::promql::prettify(**expr)}) {
                const auto again = halab::promql::parseExpr(form, semantics());
                QVERIFY2(again.has_value(), (std::to_string(seed) + ": " + form).c_str());
                QCOMPARE(QString::fromStdString(halab::promql::printExpr(**again)), QString::fromStdString(printed));
            }
            ++comparedCount;
        }
        QVERIFY(comparedCount > usualCases / 4);
    }

    void cleanupTestCase()
    {
        m_socket.reset();
        if (m_real)
            QVERIFY(m_real->stop());
    }
};

HALAB_TEST(PromqlParseTest, "promql_parse")
#include "promql_parse_test.moc"
