// One data folder, two programs: what ours wrote the real Prometheus reads, and the other way round, with the same
// answers; and no kill loses what was acknowledged.

#include "oracle/processes.h"
#include "support/registry.h"
#include "support/remote_write.h"

#include <QDateTime>
#include <QRandomGenerator>

#include <csignal>

using namespace halab::test;

class WalOracleTest : public QObject {
    Q_OBJECT

    QTemporaryDir m_folder;
    QString m_later; ///< a real 3.5 instead of the installed one

    struct Node {
        int port = 0;
        std::unique_ptr<Program> program;
    };
    Node start(bool isReal, const QString& data, const QStringList& more = {})
    {
        Node node{freePort(), nullptr};
        QFile config(m_folder.filePath("empty.yml"));
        if (config.open(QIODevice::WriteOnly))
            config.write("scrape_configs: []\n");
        config.close();
        QStringList flags{"--config.file=empty.yml", "--web.listen-address=" + local(node.port),
            "--storage.tsdb.path=" + data, "--web.enable-remote-write-receiver"};
        flags += more;
        if (!isReal && !m_later.isEmpty())
            flags << "--like=3.5";
        const auto real = m_later.isEmpty() ? findInstalledProgram("prometheus") : m_later;
        node.program = std::make_unique<Program>(
            isReal ? real : ourProgram(), isReal ? flags : QStringList{"prometheus"} + flags, m_folder.path());
        if (!node.program->isReady(node.port))
            node.program.reset();
        return node;
    }
    static void kill(Node& node)
    {
        ::kill(static_cast<pid_t>(node.program->pid()), SIGKILL);
        node.program->waitForEnd();
        node.program.reset();
    }

    static int write(int port, const std::string& message)
    {
        return halab::test::http(port, "POST", "/api/v1/write", QByteArray::fromStdString(wire::body(message)),
            {{"Content-Type", "application/x-protobuf"}, {"Content-Encoding", "snappy"},
                {"X-Prometheus-Remote-Write-Version", "0.1.0"}})
            .status;
    }
    /// A minute apart each; gaps, negative and odd values, a staleness marker.
    static bool writeSome(int port, qint64 from, int rows)
    {
        for (int row = 0; row < rows; ++row) {
            std::string message;
            for (int i = 0; i < 20; ++i) {
                if ((row + i) % 7 == 0)
                    continue;
                double value = row * 1.25 - i;
                if (row == 5 && i == 3)
                    value = std::bit_cast<double>(0x7ff0000000000002ULL);
                message += wire::series({{"__name__", "m" + std::to_string(i % 4)}, {"i", std::to_string(i)}},
                    {{from + row * 60'000, value}});
            }
            const int status = write(port, message);
            if (status != 204 && status != 200)
                return false;
        }
        return true;
    }
    static QByteArray everything(int port, qint64 at)
    {
        const auto query = QByteArray("/api/v1/query?query=") + QUrl::toPercentEncoding("{__name__=~\".+\"}[3h]")
            + "&time=" + QByteArray::number(at / 1000);
        auto rows = halab::test::http(port, "GET", query).json()["data"]["result"].toArray();
        QStringList lines;
        for (const auto row : rows)
            lines << QJsonDocument(row.toObject()).toJson(QJsonDocument::Compact);
        lines.sort();
        return lines.join('\n').toUtf8();
    }
    /// One writes and is killed, the other reads, goes on and stops, and the first takes it back.
    void goBothWays(bool firstIsReal, const QString& data, const QStringList& flags)
    {
        const qint64 now = QDateTime::currentMSecsSinceEpoch() / 60'000 * 60'000;
        auto first = start(firstIsReal, data, flags);
        QVERIFY(first.program);
        QVERIFY(writeSome(first.port, now - 50 * 60'000, 30));
        kill(first); // no farewell
        first = start(firstIsReal, data, flags);
        QVERIFY(first.program);
        QVERIFY(writeSome(first.port, now - 20 * 60'000, 10));
        const auto before = everything(first.port, now);
        QVERIFY2(before.size() > 10'000, before.constData());
        kill(first);
        copyFolder(m_folder.filePath(data), m_folder.filePath(data + "copy"));

        auto second = start(!firstIsReal, data + "copy");
        QVERIFY(second.program);
        QVERIFY(everything(second.port, now) == before);
        // It goes on there, and the first takes it back.
        QVERIFY(writeSome(second.port, now - 10 * 60'000, 5));
        const auto after = everything(second.port, now);
        QVERIFY(after != before);
        QVERIFY(second.program->stop());
        second.program.reset();
        auto third = start(firstIsReal, data + "copy");
        QVERIFY(third.program);
        QVERIFY(everything(third.port, now) == after);
    }

    static void copyFolder(const QString& from, const QString& to) { run("cp", {"-r", from, to}); }

private Q_SLOTS:
    void initTestCase()
    {
        if (findInstalledProgram("prometheus").isEmpty() || findInstalledProgram("promtool").isEmpty())
            QSKIP("prometheus is not installed");
    }

    void bothWays_data()
    {
        QTest::addColumn<bool>("firstIsReal");
        QTest::addColumn<bool>("isCompressed");
        QTest::newRow("ours, then the real one") << false << true;
        QTest::newRow("ours without compression, then the real one") << false << false;
        QTest::newRow("the real one, then ours") << true << true;
        QTest::newRow("the real one without compression, then ours") << true << false;
    }
    void bothWays()
    {
        QFETCH(bool, firstIsReal);
        QFETCH(bool, isCompressed);
        const QStringList flags{isCompressed ? "--storage.tsdb.wal-compression" : "--no-storage.tsdb.wal-compression"};
        goBothWays(firstIsReal, QString("both%1%2").arg(firstIsReal).arg(isCompressed), flags);
    }

    /// Today's servers can compress with zstd, which 2.42 does not read.
    void bothWaysWithZstd_data()
    {
        QTest::addColumn<bool>("firstIsReal");
        QTest::newRow("ours, then the real one") << false;
        QTest::newRow("the real one, then ours") << true;
    }
    void bothWaysWithZstd()
    {
        QFETCH(bool, firstIsReal);
        m_later = QStandardPaths::findExecutable("prometheus", {upstreamReleasesDir() + "/sid/usr/bin"});
        if (m_later.isEmpty())
            QSKIP("Prometheus 3.5 is not there");
        goBothWays(firstIsReal, QString("zstd%1").arg(firstIsReal), {"--storage.tsdb.wal-compression-type=zstd"});
        m_later.clear();
    }

    void promtoolDumpsOurs()
    {
        const qint64 now = QDateTime::currentMSecsSinceEpoch() / 60'000 * 60'000;
        auto ours = start(false, "dumped");
        QVERIFY(ours.program && writeSome(ours.port, now - 50 * 60'000, 40));
        kill(ours);
        const auto dump = run("promtool", {"tsdb", "dump", m_folder.filePath("dumped")});
        QCOMPARE(dump.code, 0);
        int samples = 0;
        for (int row = 0; row < 40; ++row)
            for (int i = 0; i < 20; ++i)
                samples += (row + i) % 7 != 0;
        QCOMPARE(dump.out.count('\n'), samples);
        QVERIFY(dump.out.contains(
            QString("{__name__=\"m1\", i=\"1\"} 25.25 %1\n").arg(now - 29 * 60'000).toUtf8()));
    }

    /// Each answered write is there after SIGKILL, each write whole or not at all.
    void acknowledgedWritesSurviveKills()
    {
        const qint64 from = QDateTime::currentMSecsSinceEpoch() - 3'000'000;
        int acknowledged = 0;
        auto* random = QRandomGenerator::global();
        for (int round = 0; round < 5; ++round) {
            auto ours = start(false, "killed");
            QVERIFY(ours.program);
            const auto count = halab::test::http(ours.port, "GET", "/api/v1/query?query=count(count_over_time(k%5B2h%5D)%3D%3D"
                + QByteArray::number(acknowledged) + ")");
            if (acknowledged > 0) {
                const auto rows = count.json()["data"]["result"].toArray();
                QCOMPARE(rows.size(), 1);
                QCOMPARE(rows[0].toObject()["value"].toArray()[1].toString(), QString("50"));
            }
            const int writes = 1 + static_cast<int>(random->bounded(20));
            for (int i = 0; i < writes; ++i) {
                std::string message;
                for (int s = 0; s < 50; ++s)
                    message += wire::series(
                        {{"__name__", "k"}, {"s", std::to_string(s)}}, {{from + acknowledged * 1000, 1.0 * s}});
                QCOMPARE(write(ours.port, message), 204);
                ++acknowledged;
            }
            kill(ours);
        }
    }

    void aFolderInUseIsRefusedWithTheLock()
    {
        auto ours = start(false, "locked", {"--storage.tsdb.use-lockfile"});
        QVERIFY(ours.program);
        for (const bool isReal : {false, true}) {
            QStringList flags{"--config.file=empty.yml", "--web.listen-address=" + local(freePort()),
                "--storage.tsdb.path=locked", "--storage.tsdb.use-lockfile"};
            Program second(isReal ? findInstalledProgram("prometheus") : ourProgram(),
                isReal ? flags : QStringList{"prometheus"} + flags, m_folder.path());
            QVERIFY(second.waitForEnd());
            QCOMPARE(second.exitCode(), 1);
            QVERIFY2(second.log().contains("opening storage failed: lock DB directory: resource temporarily unavailable"),
                second.why());
        }
        QVERIFY(ours.program->stop());
        QVERIFY(!QFile::exists(m_folder.filePath("locked/lock")));
    }
};

HALAB_TEST(WalOracleTest, "wal")
#include "wal_test.moc"
