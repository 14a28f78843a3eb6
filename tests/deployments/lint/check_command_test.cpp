// Tests the `halab check` command end to end: its inputs, output formats and exit codes.

#include "export/export_support.h"
#include "oracle/processes.h"
#include "support/registry.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QTemporaryDir>

using namespace halab;
using namespace halab::test;

class CheckCommandTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void listsErrorsFirstAndColoursOnlyTerminals()
    {
        const QTemporaryDir folder;
        writeTexts({{"alertmanager.yml", "route: {receiver: pager}\nreceivers: [{name: pager}]\n"},
                       {"prometheus.yml", "rule_files: [gone.yml]\n"}},
            folder.path());
        const auto piped = run(ourProgram(), {"check", folder.path()}).out;
        QVERIFY2(piped.contains(": error: ") && piped.lastIndexOf(": error: ") < piped.indexOf(": warning: "),
            piped.constData());
        const auto onTerminal = [&](const QString& variable) {
            const auto command = QString("'%1' check '%2'").arg(ourProgram(), folder.path());
            return run(
                "env", {"TERM=xterm", "NO_COLOR=", "SHELL=/bin/sh", variable, "script", "-qc", command, "/dev/null"})
                .out;
        };
        QVERIFY(onTerminal("NO_COLOR=").contains("\033[0;31merror\033[0m"));
        for (const auto& plain : {piped, onTerminal("NO_COLOR=1"), onTerminal("TERM=dumb")})
            QVERIFY2(plain.contains(": warning: ") && !plain.contains('\033'), plain.constData());
    }

    void printsFindingsAndExplanations_data()
    {
        QTest::addColumn<QByteArray>("file");
        QTest::addColumn<QString>("arguments");
        QTest::addColumn<int>("code");
        QTest::addColumn<QString>("expectedText");
        const QByteArray dropped = "route: {receiver: pager}\nreceivers: [{name: pager}]\n";
        QTest::newRow("a warning is no error") << dropped << "check %1" << 0 << "[nobody-is-told]";
        QTest::newRow("a comment allows it")
            << QByteArray("route: {receiver: pager} # halab: allow nobody-is-told\nreceivers: [{name: pager}]\n")
            << "check %1" << 0
            << "No problems found in 1 Alertmanager, but not everything could be checked.\nNot checked:";
        QTest::newRow("junit") << dropped << "check --format=junit %1" << 0 << "<testsuite";
        QTest::newRow("github") << dropped << "check --format=github %1" << 0 << "::warning file=";
        QTest::newRow("nothing there") << QByteArray("a: b\n") << "check %1" << 2 << "";
        QTest::newRow("no YAML") << QByteArray("route:\n  receiver: a\n receivers: []\nreceivers:\n") << "check %1" << 2
                                 << "";
        QTest::newRow("a lab by its name")
            << QByteArray() << "check lose-one-prometheus" << 0 << "[no-dead-mans-switch]";
        QTest::newRow("a rule explained") << QByteArray() << "check --explain gossip-half-open" << 0 << "TCP";
        QTest::newRow("the drill's name")
            << QByteArray() << "check --explain no-cluster" << 0 << "cluster-not-connected (";
        QTest::newRow("explain's name") << QByteArray() << "check --explain forgotten" << 0 << "forgetful (";
        QTest::newRow("a cause without a rule") << QByteArray() << "check --explain ran-out" << 0 << "expired";
        QTest::newRow("an unavoidable cause") << QByteArray() << "check --explain gossip-cut" << 0 << "cannot gossip";
        QTest::newRow("a rule that is none") << QByteArray() << "check --explain gossip" << 2 << "";
    }
    void printsFindingsAndExplanations()
    {
        QFETCH(QByteArray, file);
        QFETCH(QString, arguments);
        QFETCH(int, code);
        QFETCH(QString, expectedText);
        const QTemporaryDir folder;
        writeTexts({{"alertmanager.yml", file.toStdString()}}, folder.path());
        const auto result = run(ourProgram(), arguments.replace("%1", folder.path()).split(' '));
        QVERIFY2(result.code == code, (result.out + result.err).constData());
        QVERIFY2(result.out.contains(expectedText.toUtf8()), result.out.constData());
        QVERIFY(code != 2 || !result.err.isEmpty());
    }

    /// A CI pipeline must fail on an unreadable file, regardless of the other findings.
    void failsOnUnparsableFile()
    {
        const QTemporaryDir folder;
        writeTexts({{"alertmanager.yml", "route: {receiver: pager}\nreceivers: [{name: pager}]\n"},
                       {"prometheus.yml", "global: {}\nscrape_configs:\n- job_name: a\n static_configs: []\n"}},
            folder.path());
        const auto result = run(ourProgram(), {"check", folder.path()});
        QVERIFY2(result.code == 1 && result.out.contains("[nobody-is-told]"), (result.out + result.err).constData());
        QVERIFY2(result.err.contains("prometheus.yml:4:") && result.err.contains("this is not valid YAML: "),
            result.err.constData());
        QVERIFY2(!result.err.contains("line 3"), result.err.constData());
        QVERIFY2(result.err.contains("1 file that cannot be read"), result.err.constData());
    }

    static void unreadFileNeverHidesAnError_data()
    {
        QTest::addColumn<QString>("script");
        QTest::addColumn<int>("code");
        for (const char* name : {"secrets.yaml", "conf/snmp.yml"})
            QTest::newRow(name) << "" << 1;
        QTest::newRow("compose.override.yaml") << "" << 2;
        QTest::newRow(".env") << "" << 2;
        QTest::newRow("live.yml") << "docker compose -f compose.yaml -f live.yml up -d\n" << 2;
    }
    static void unreadFileNeverHidesAnError()
    {
        QFETCH(const QString, script);
        const QTemporaryDir folder;
        const auto input = folder.filePath("in");
        QCOMPARE(
            run("cp", {"-r", qEnvironmentVariable("HALAB_SOURCE_DIR") + "/docs/examples/monitoring", input}).code, 0);
        writeTexts(
            {{QTest::currentDataTag(), std::string("\0CRYPT\0\xd1\xff", 9)}, {"up.sh", script.toStdString()}}, input);
        const auto result = run(ourProgram(), {"check", input});
        QTEST(result.code, "code");
        QVERIFY2(result.out.contains("[alertmanager-not-told]"), result.out.constData());
        QCOMPARE(result.out.simplified().contains("This is not certain"), result.code == 2);
    }

    void reportsUnparsableFileInEveryFormat_data()
    {
        QTest::addColumn<QString>("format");
        QTest::addColumn<QByteArray>("errorMark");
        QTest::newRow("json") << "json" << QByteArray(R"("severity":"error")");
        QTest::newRow("sarif") << "sarif" << QByteArray(R"("ruleId":"file-refused")");
        QTest::newRow("github") << "github" << QByteArray("::error file=");
        QTest::newRow("junit") << "junit" << QByteArray("<failure ");
    }

    /// The file is broken by an unquoted secret that begins with a star, which no output may quote.
    void reportsUnparsableFileInEveryFormat()
    {
        QFETCH(const QString, format);
        QFETCH(const QByteArray, errorMark);
        const QTemporaryDir folder;
        writeTexts({{"alertmanager.yml", "route: {receiver: pager}\nreceivers: [{name: pager}]\n"},
                       {"compose.yaml", "services:\n  horn:\n    environment: {TOKEN: *hush}\n"}},
            folder.path());
        const auto result = run(ourProgram(), {"check", "--format=" + format, folder.path()});
        QVERIFY2(result.code == 1 && result.out.contains(errorMark), result.out.constData());
        QVERIFY2(!(result.out + result.err).contains("hush"), (result.out + result.err).constData());
    }

    void failOnFlagSetsExitCode_data()
    {
        QTest::addColumn<QString>("level");
        QTest::addColumn<int>("code");
        QTest::newRow("today's exit code") << "" << 0;
        QTest::newRow("error") << "--fail-on=error" << 0;
        QTest::newRow("warning") << "--fail-on=warning" << 1;
        QTest::newRow("hint") << "--fail-on=hint" << 1;
        QTest::newRow("no level") << "--fail-on=fatal" << 2;
    }
    void failOnFlagSetsExitCode()
    {
        QFETCH(QString, level);
        QFETCH(int, code);
        const QTemporaryDir folder;
        writeTexts({{"alertmanager.yml", "route: {receiver: pager}\nreceivers: [{name: pager}]\n"}}, folder.path());
        const auto result =
            run(ourProgram(), QStringList{"check", folder.path()} + level.split(' ', Qt::SkipEmptyParts));
        QVERIFY2(result.code == code, (result.out + result.err).constData());
        QCOMPARE(result.err.contains("1 warning in 1 Alertmanager"), code == 1);
    }

    void appliesAcceptedFindingsFile_data()
    {
        QTest::addColumn<QByteArray>("entries");
        QTest::addColumn<int>("code");
        QTest::addColumn<QString>("expectedText");
        const auto row = [](const char* name, const char* entries, int code, const char* says) {
            QTest::newRow(name) << QByteArray(entries) << code << QString(says);
        };
        row("a rule", "accept: [{rule: nobody-is-told, reason: a test}]", 0,
            "Accepted in .halab.yaml: nobody-is-told.");
        row("in a folder", "accept: [{rule: nobody-is-told, path: conf, reason: a test}]", 0, "Accepted in");
        row("by a pattern", "accept: [{rule: nobody-is-told, path: '*/alert*.yml', reason: a test}]", 0, "Accepted in");
        row("in another folder", "accept: [{rule: nobody-is-told, path: con, reason: a test}]", 1,
            "nobody-is-told in con no longer occurs");
        row("of another server", "accept: [{rule: nobody-is-told, node: horn, reason: a test}]", 1,
            "nobody-is-told for horn no longer occurs");
        row("a rule that is none", "accept: [{rule: nobody, reason: a test}]", 1,
            ".halab.yaml:1:10: there is no rule nobody");
        row("without a reason", "accept: [{rule: nobody-is-told}]", 2, "reason is missing");
        row("a slip", "acept: []", 2, "field acept not found");
    }
    void appliesAcceptedFindingsFile()
    {
        QFETCH(QByteArray, entries);
        QFETCH(int, code);
        QFETCH(QString, expectedText);
        const QTemporaryDir folder;
        writeTexts({{"conf/alertmanager.yml", "route: {receiver: pager}\nreceivers: [{name: pager}]\n"},
                       {".halab.yaml", entries.toStdString() + "\n"}},
            folder.path());
        const auto result = run(ourProgram(), {"check", "--fail-on=warning", folder.path()});
        QVERIFY2(result.code == code, (result.out + result.err).constData());
        QVERIFY2((result.out + result.err).contains(expectedText.toUtf8()), (result.out + result.err).constData());
    }

    void acceptanceForOneServerHidesNoOther_data()
    {
        QTest::addColumn<QString>("accepted");
        QTest::addColumn<QStringList>("reported");
        QTest::newRow("a name that a file has, too") << "prometheus" << QStringList{"spare", "spare-2"};
        QTest::newRow("the start of another name") << "spare" << QStringList{"prometheus", "spare-2"};
        QTest::newRow("a word of the message") << "file" << QStringList{"prometheus", "spare", "spare-2"};
    }
    void acceptanceForOneServerHidesNoOther()
    {
        QFETCH(const QString, accepted);
        const QStringList servers{"prometheus", "spare", "spare-2"};
        std::string compose = "services:\n";
        for (const QString& server : servers)
            compose += "  " + server.toStdString() +
                ":\n    image: prom/prometheus:v3.5.0\n    volumes: "
                "['./prometheus.yml:/etc/prometheus/prometheus.yml']\n";
        const QTemporaryDir folder;
        writeTexts(
            {{"compose.yaml", compose}, {"prometheus.yml", "scrape_configs: []\n"},
                {".halab.yaml",
                    "accept: [{rule: file-mounted-alone, reason: a test, node: " + accepted.toStdString() + "}]\n"}},
            folder.path());
        const QString output = QString::fromUtf8(run(ourProgram(), {"check", "--format=json", folder.path()}).out);
        QStringList reported;
        for (const QString& server : servers)
            if (output.contains('"' + server + " may keep reading"))
                reported << server;
        QTEST(reported, "reported");
    }

    /// A check of only part of a deployment must not report that a finding accepted in .halab.yaml "no longer occurs".
    /// The finding may still occur in the unchecked part.
    void partialCheckDoesNotReportStaleAcceptances()
    {
        const QTemporaryDir folder;
        writeTexts({{"conf/alertmanager.yml", "route: {receiver: pager}\nreceivers: [{name: pager}]\n"},
                       {".halab.yaml", "accept: [{rule: single, reason: a test}]\n"}},
            folder.path());
        const auto partial = run(ourProgram(), {"check", folder.path() + "/conf"});
        QVERIFY2(!partial.err.contains("no longer occurs"), partial.err.constData());
        const auto complete = run(ourProgram(), {"check", folder.path()});
        QVERIFY2(complete.err.contains("no longer occurs"), complete.err.constData());
    }

    /// `halab check` reads the files that a Compose file mounts, even if they are outside its folder, as with
    /// "../conf".
    void readsFilesMountedByComposeFile_data()
    {
        QTest::addColumn<QString>("folder");
        QTest::addColumn<QString>("mount");
        QTest::newRow("in its folder") << ""
                                       << "./conf";
        QTest::newRow("beside its folder") << "up/"
                                           << "../conf";
        QTest::newRow("a file") << "up/"
                                << "../conf/prometheus.yml";
    }
    void readsFilesMountedByComposeFile()
    {
        QFETCH(QString, folder);
        QFETCH(QString, mount);
        const QTemporaryDir root;
        const QString target = mount.endsWith(".yml") ? "/etc/prometheus/prometheus.yml" : "/etc/prometheus";
        const QString compose = folder + "docker-compose.yml";
        writeTexts({{compose.toStdString(),
                        "services: {eye: {image: 'prom/prometheus:v3.5.0', volumes: ['" + mount.toStdString() + ":" +
                            target.toStdString() + "']}}\n"},
                       {"conf/prometheus.yml", "groups: []\n"}},
            root.path());
        const auto result = run(ourProgram(), {"check", root.path() + "/" + compose});
        QVERIFY2(result.code == 1 && result.out.contains("[key-refused]"), (result.out + result.err).constData());
    }

    void jsonOutputEscapesFileNames()
    {
        const QTemporaryDir folder;
        const QString name = "a \"b\"\x1b.yml";
        writeTexts({{name.toStdString(), "route: {receiver: pager}\nreceivers: [{name: pager}]\n"}}, folder.path());
        const auto result = run(ourProgram(), {"check", "--format=json", folder.path()});
        const auto parsed = QJsonDocument::fromJson(result.out);
        QVERIFY2(!parsed.isNull(), result.out.constData());
        QVERIFY(!result.out.contains('\x1b'));
    }
};

HALAB_TEST(CheckCommandTest, "check_command")
#include "check_command_test.moc"
