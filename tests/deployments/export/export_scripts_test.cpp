// Runs the scripts of the exports with fake tools. tests/systems/try_export.sh runs them on real machines.

#include "export/export_support.h"
#include "oracle/processes.h"
#include "support/registry.h"

using namespace halab::test;

class ExportScriptsTest : public QObject {
    Q_OBJECT

    /// Runs `commands` in an export that also has `files`. The folder bin comes first on the PATH.
    static QString runInExport(const char* target, FileTextsByPath files, const QString& commands)
    {
        files.merge(textsOf(exportLab("lose-one-prometheus", target).value()));
        const QTemporaryDir folder;
        writeTexts(files, folder.path());
        const Ran result = run("env", {"-C", folder.path(), "sh", "-c", "PATH=$PWD/bin:$PATH; " + commands});
        return QString::fromUtf8(result.out).simplified();
    }

private Q_SLOTS:
    static void addressSelectsMachine_data()
    {
        QTest::addColumn<QString>("expected");
        QTest::newRow("192.0.2.11") << "compose --env-file machine-1.env up";
        QTest::newRow("192.0.2.12") << "compose --env-file machine-2.env up";
        QTest::newRow("192.0.2.13") << "refused";
    }
    static void addressSelectsMachine()
    {
        const std::string address = QTest::currentDataTag();
        QTEST(runInExport("compose-two-machines",
                  {{"bin/docker", "#!/bin/sh\necho $*\n"},
                      {"bin/ip", "#!/bin/sh\n[ $3 = " + address + " ] && echo local\n"}},
                  "cp machine-1.env .env; ./compose.sh up || echo refused"),
            "expected");
    }

    static void replacesOneContainerAtATime_data()
    {
        QTest::addColumn<QString>("expected");
        QTest::newRow("./start.sh prometheus-2") << "stop rm prometheus-2 exec";
        QTest::newRow("./start.sh alertmanager-1 alertmanager-2")
            << "stop rm alertmanager-1 exec stop rm alertmanager-2 exec";
        QTest::newRow("FAILS=exec ./start.sh") << "stop rm alertmanager-1 exec refused";
        QTest::newRow("FAILS=pull ./start.sh") << "refused";
        QTest::newRow("./start.sh prometheus") << "refused";
    }
    static void replacesOneContainerAtATime()
    {
        const char* docker = "#!/bin/sh\ncase $1 in stop | rm | exec) echo $1 ;; run) echo $4 ;; esac >>calls\n"
                             "echo 1; [ $1 != image ] && [ $1 != \"$FAILS\" ]\n";
        QTEST(runInExport("docker", {{"bin/docker", docker}},
                  QTest::currentDataTag() + QString(" >/dev/null || echo refused >>calls; cat calls")),
            "expected");
    }

    static void testFailsIfCopiesDiffer_data()
    {
        QTest::addColumn<QString>("expected");
        QTest::newRow("true") << "passed";
        QTest::newRow("echo '# a note' | tee -a machine-?/etc/prometheus/rules.yml >/dev/null") << "passed";
        QTest::newRow("echo '# a note' >>machine-2/etc/prometheus/rules.yml") << "failed";
        QTest::newRow("sed -i s/30s/20s/ machine-1/etc/prometheus/prometheus.yml") << "failed";
        QTest::newRow("echo 'templates: []' >>machine-1/etc/prometheus/alertmanager.yml") << "failed";
        QTest::newRow("echo 'groups: []' >machine-2/etc/prometheus/own.yml") << "failed";
    }
    static void testFailsIfCopiesDiffer()
    {
        QTEST(runInExport("debian", {},
                  QTest::currentDataTag() +
                      QString("; PROMTOOL=true AMTOOL=true ./test.sh >/dev/null 2>&1 && echo passed "
                              "|| echo failed")),
            "expected");
    }

    static void applyChecksWithFilesOfTheMachine_data()
    {
        QTest::addColumn<QString>("expected");
        QTest::newRow("installed/ca.crt") << "installed/ca.crt";
        QTest::newRow("new/prometheus/ca.crt") << "new/prometheus/ca.crt";
        QTest::newRow("installed/ca.crt new/prometheus/ca.crt") << "new/prometheus/ca.crt";
    }
    static void applyChecksWithFilesOfTheMachine()
    {
        // apply.sh needs root, so only its function runs here, with the folder installed/ as /etc/prometheus/.
        const FileTextsByPath files = {{"new/prometheus/prometheus.yml", "installed/ca.crt\n"}, {"installed/.keep", ""},
            {"check.sh", "new=new work=.; . ./function.sh; with_new_paths new/prometheus/prometheus.yml cat\n"}};
        QTEST(runInExport("debian", files,
                  QString("touch ") + QTest::currentDataTag() +
                      "; sed -n '/^with_new_paths()/,/^}/{s|/etc/prometheus/|installed/|;p}' apply.sh >function.sh"
                      "; sh check.sh >/dev/null; cat output"),
            "expected");
    }
};

HALAB_TEST(ExportScriptsTest, "export_scripts")
#include "export_scripts_test.moc"
