// Tests `halab serve`, which serves a folder over HTTP and prints its URL.

#include "app/waiting.h"
#include "base/zip.h"
#include "support/http_connection.h"
#include "support/real_time.h"

#include <QDir>
#include <QFile>
#include <QProcess>
#include <QTemporaryDir>
#include <QTest>
#include <QUrl>

using namespace halab;

class ServeTest : public QObject {
    Q_OBJECT

    QTemporaryDir m_folder;

    QString pageFolder() const { return m_folder.filePath(QStringLiteral("page")); }

    void startServe(QProcess& program, const QStringList& arguments) const
    {
        auto environment = QProcessEnvironment::systemEnvironment();
        environment.insert(QStringLiteral("XDG_DATA_HOME"), m_folder.path());
        program.setProcessEnvironment(environment);
        program.setWorkingDirectory(m_folder.path());
        program.start(qEnvironmentVariable("HALAB_BIN_DIR") + QStringLiteral("/halab"),
            QStringList{QStringLiteral("serve")} + arguments);
    }

private Q_SLOTS:
    void initTestCase()
    {
        QVERIFY(QDir().mkpath(pageFolder()));
        QVERIFY(QDir().mkpath(m_folder.filePath(QStringLiteral("empty"))));
        QFile file(pageFolder() + QStringLiteral("/index.html"));
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write("<title>page</title>") > 0);
    }

    void printsUrlAndServesFolder_data()
    {
        QTest::addColumn<QString>("address");
        QTest::addColumn<QString>("expectedText");
        QTest::newRow("port") << "0"
                              << "for browsers on this machine";
        QTest::newRow("address and port") << "127.0.0.1:0"
                                          << "for browsers on this machine";
        QTest::newRow("name and port") << "localhost:0"
                                       << "for browsers on this machine";
        QTest::newRow("every address") << ":0"
                                       << "http://127.0.0.1:";
    }
    void printsUrlAndServesFolder()
    {
        QFETCH(QString, address);
        QFETCH(QString, expectedText);
        QProcess program;
        startServe(program, {address, QStringLiteral("--folder"), pageFolder()});
        QByteArray out;
        QVERIFY2(
            test::waitFor([&] { return (out += program.readAllStandardOutput()).contains("Press Ctrl+C to stop.\n"); }),
            program.readAllStandardError().constData());
        QVERIFY2(QString::fromUtf8(out).contains(expectedText), out.constData());
        const QUrl url(QString::fromUtf8(out).section(u' ', 0, 0));
        test::HttpConnection browser(url.port());
        QCOMPARE(browser.get("/").body, std::string("<title>page</title>"));
        QCOMPARE(browser.get("/../page/index.html").status, 404);
        QCOMPARE(browser.postForm("/", "a=b").status, 405);
        program.terminate();
        QVERIFY(program.waitForFinished(test::waitTimeoutMs));
    }

    void servesArchiveOfRelease()
    {
        const auto archive = m_folder.filePath(QStringLiteral("web.zip"));
        const auto writeArchive = [&](const std::string& path) {
            QFile file(archive);
            const auto bytes = halab::makeZipArchive({{.name = path, .bytes = "<title>page</title>"}});
            return file.open(QIODevice::WriteOnly) && file.write(QByteArray::fromStdString(bytes)) > 0;
        };
        QVERIFY(writeArchive("halab-1.7.0-web/index.html"));
        QProcess program;
        startServe(program, {"127.0.0.1:0", "--folder", archive});
        QByteArray out;
        QVERIFY2(test::waitFor([&] { return (out += program.readAllStandardOutput()).contains("Press Ctrl+C"); }),
            program.readAllStandardError().constData());
        test::HttpConnection browser(QUrl(QString::fromUtf8(out).section(u' ', 0, 0)).port());
        QCOMPARE(browser.get("/").body, std::string("<title>page</title>"));
        program.terminate();
        QVERIFY(program.waitForFinished(test::waitTimeoutMs));

        QVERIFY(writeArchive("page/../page/index.html"));
        startServe(program, {"127.0.0.1:0", "--folder", archive});
        QVERIFY(program.waitForFinished(test::waitTimeoutMs) && program.readAllStandardError().contains("is damaged"));
    }

    void rejectsInvalidArguments_data()
    {
        QTest::addColumn<QString>("arguments");
        QTest::addColumn<int>("code");
        QTest::addColumn<QString>("expectedText");
        const auto addRow = [](const char* arguments, int code, const char* message) {
            QTest::newRow(arguments) << arguments << code << message;
        };
        addRow("--folder nowhere", 1, "nowhere has no index.html");
        addRow("--folder page/index.html", 1, "is not the archive");
        addRow("--folder empty", 1, "empty has no index.html");
        addRow("--folder page 127.0.0.1:99999", 2, "99999");
        addRow("--folder page 99999", 2, "99999");
        addRow("--folder page 127.0.0.1 8080", 2, "only one address");
        addRow("--folder page 192.0.2.1", 1, "cannot assign requested address");
        addRow("--port 80", 2, "unknown long flag '--port'");
    }
    void rejectsInvalidArguments()
    {
        QFETCH(QString, arguments);
        QProcess program;
        startServe(program, arguments.split(u' '));
        QVERIFY(program.waitForFinished(test::waitTimeoutMs));
        const auto errorOutput = program.readAllStandardError();
        QTEST(program.exitCode(), "code");
        QFETCH(QString, expectedText);
        QVERIFY2(QString::fromUtf8(errorOutput).contains(expectedText), errorOutput.constData());
    }
};

HALAB_REAL_TIME_TEST(ServeTest, "serve")
#include "serve_test.moc"
