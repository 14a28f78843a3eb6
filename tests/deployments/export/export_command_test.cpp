// Tests the `halab export` command end to end: what it writes, what it rejects, and what it never overwrites.

#include "deploy/operator_inputs.h"
#include "oracle/processes.h"
#include "support/registry.h"

using namespace halab::test;

class ExportCommandTest : public QObject {
    Q_OBJECT

    static Ran runExport(const QStringList& arguments) { return run(ourProgram(), QStringList{"export"} + arguments); }
    QString tempPath(const QString& name) const { return m_folder.filePath(name); }

private Q_SLOTS:
    void rejectsInvalidUsage_data()
    {
        QTest::addColumn<QString>("arguments");
        QTest::addColumn<int>("code");
        QTest::addColumn<QString>("expectedText");
        const auto row = [](const char* arguments, int code, const char* says) {
            QTest::newRow(arguments) << QString(arguments) << code << QString(says);
        };
        row("", 2, "one lab or folder is needed");
        row("silence-sync", 2, "--output=FOLDER is needed");
        row("no-such-lab --to=x", 1, "there is no lab 'no-such-lab'");
        row("silence-sync --to=x --target=nomad", 2, "must be one of docker,compose");
        row("silence-sync --to=x --target=debian --machine=pager", 2, "--machine takes an IP address");
        row("silence-sync --to=x --target=helm --name=My_Pair", 2, "--name: enter up to 20 lowercase");
        row("silence-sync --to=x --target=helm --namespace=a.b", 2, "--namespace: enter up to 63");
        row("silence-sync --to=x --namespace=shop", 1, "the target compose has no namespace");
        row("silence-sync --to=x --target=debian --machine=192.0.2.1", 1, "2 machines are needed");
        row("silence-sync --to=x --machine=192.0.2.1", 1, "does not need machine addresses");
        row("silence-sync --to=x --heartbeat=pager", 2, "--heartbeat takes a URL");
    }
    void rejectsInvalidUsage()
    {
        QFETCH(QString, arguments);
        QFETCH(int, code);
        QFETCH(QString, expectedText);
        const auto result = runExport(arguments.split(' ', Qt::SkipEmptyParts));
        QVERIFY2(result.code == code && result.err.contains(expectedText.toUtf8()), result.err.constData());
        QVERIFY(!QFile::exists("x"));
    }

    void pairOfOpenedChartHasNothingOfTheSimulation()
    {
        writeTexts({{"up.sh", "helm install quay prometheus-community/kube-prometheus-stack -f values.yaml\n"},
                       {"values.yaml", "prometheus: {prometheusSpec: {replicas: 1}}\n"}},
            tempPath("chart"));
        writeFile(
            tempPath("script"), ("add prometheus\nexport --no-trial helm " + tempPath("chart-pair") + "\n").toUtf8());
        run(ourProgram(), {"run", tempPath("chart"), "--runtime=simulated", "--script=" + tempPath("script")});
        const QByteArray values =
            run("cat", {tempPath("chart-pair/values.yaml"), tempPath("chart-pair/README.md")}).out;
        QVERIFY2(values.contains("replicas: 2") && !values.contains("monitor/") && !values.contains("further-rules"),
            values.constData());
    }

    void promptTakesTheSameFlags()
    {
        const QString flags = "--debian-release=13 --no-trial --machine 10.1.0.1 --machine=10.1.0.2";
        QCOMPARE(runExport(flags.split(' ') << "2"
                                            << "--target=debian"
                                            << "--output=" + tempPath("direct"))
                     .code,
            0);
        writeFile(tempPath("script"), ("export debian " + tempPath("at the prompt ") + flags + "\n").toUtf8());
        const auto result = run(ourProgram(), {"run", "2", "--runtime=simulated", "--script=" + tempPath("script")});
        const auto difference = run("diff", {"-r", tempPath("direct"), tempPath("at the prompt")});
        QVERIFY2(difference.code == 0, (result.out + result.err + difference.out).constData());
    }

    void namesNoAbsolutePathOfInput()
    {
        for (const QString name : {"script", "thanos", "victoria-metrics"}) {
            const QString input = sourceFolder() + "/tests/deployments/deploy/deployments/" + name,
                          output = tempPath("from-" + name);
            runExport({input, "--no-trial", "--output=" + output});
            const auto found = run("grep", {"-rF", input, output});
            QVERIFY2(found.code == 1, (found.out + found.err).constData());
        }
    }

    void listsTargets()
    {
        const auto result = runExport({"--list"});
        QCOMPARE(result.code, 0);
        for (const auto& target : halab::exports::exportTargets())
            QVERIFY(result.out.contains(QByteArray(target.name.data()) + "  "));
    }

    void doesNotOverwriteUnrelatedFiles()
    {
        writeTexts({{"taken/mine", "x"}}, m_folder.path());
        const auto taken = runExport({"silence-sync", "--to=" + tempPath("taken"), "--replace"});
        QVERIFY2(taken.code == 1 && taken.err.contains("already contains other files"), taken.err.constData());
        QCOMPARE(QDir(tempPath("taken")).entryList(QDir::AllEntries | QDir::NoDotAndDotDot), QStringList{"mine"});
        const auto file = runExport({"silence-sync", "--to=" + tempPath("taken/mine")});
        QVERIFY2(file.code == 1 && file.err.contains("is not a folder"), file.err.constData());
    }

    void overwritesEarlierExportOnlyWithReplace()
    {
        const QStringList command{"lose-one-prometheus", "--target=docker", "--no-trial", "--to=" + tempPath("pair")};
        const auto first = runExport(command);
        QVERIFY2(first.code == 0 && first.out.contains("were not tried") &&
                first.out.trimmed().split('\n').last().startsWith("Next: install"),
            first.err.constData());
        QVERIFY(QFileInfo(tempPath("pair/start.sh")).isExecutable() &&
            !QFileInfo(tempPath("pair/README.md")).isExecutable());
        const auto second = runExport(command);
        QVERIFY2(second.code == 1 && second.err.contains("add --replace to overwrite it"), second.err.constData());
        writeTexts({{"pair/conf/secrets/a", "mine"}}, m_folder.path());
        const auto third = runExport(command + QStringList{"--replace"});
        QVERIFY2(third.code == 0 && third.out.contains("conf/secrets/a"), third.err.constData());
        QVERIFY(QFile::exists(tempPath("pair/conf/secrets/a")));
    }

    /// Converts Kubernetes manifests to a Compose file.
    void exportsDeploymentFolder()
    {
        QCOMPARE(
            runExport({"lose-one-prometheus", "--target=kubernetes", "--no-trial", "--to=" + tempPath("own")}).code, 0);
        const auto result = runExport({tempPath("own"), "--to=" + tempPath("from-own")});
        QVERIFY2(result.code == 0 && QFile::exists(tempPath("from-own/compose.yaml")), result.err.constData());
        QVERIFY2(
            result.out.simplified().contains("A Prometheus one page An Alertmanager one page"), result.out.constData());
        const auto withoutServers = runExport({tempPath("from-own/webhook"), "--to=" + tempPath("from-nothing")});
        QVERIFY2(withoutServers.code == 1 && withoutServers.err.contains("no file here describes a Prometheus"),
            withoutServers.err.constData());
    }

    void failsUnlessLostAlertsAreAccepted()
    {
        writeTexts(operatorWithMonitorsFiles(), tempPath("monitors"));
        const QStringList command{tempPath("monitors"), "--no-trial", "--replace", "--to=" + tempPath("lossy")};
        const auto refused = runExport(command + QStringList{"--notifications=http://pager.example/"});
        QVERIFY2(
            refused.code == 1 && refused.out.split('\n').value(1) == "1 of 1 alerts is lost.", refused.out.constData());
        QVERIFY2(refused.err.contains("--notifications has no effect. It replaces only"), refused.err.constData());
        const auto accepted = runExport(command + QStringList{"--accept-lost-alerts"});
        QVERIFY2(accepted.code == 0 && accepted.out.split('\n').value(1) == "1 of 1 alerts is lost.",
            accepted.out.constData());
    }

    void keepsOtherUsersFromGivenSecret()
    {
        const QByteArray url = "https://hc-ping.com/Kq7Zt2Lm9Xw4";
        const auto result =
            runExport({"lose-one-prometheus", "--no-trial", "--heartbeat=" + url, "--to=" + tempPath("secret")});
        QVERIFY2(result.code == 0 && !(result.out + result.err).contains("Kq7Z"), result.out.constData());
        QCOMPARE(run("cat", {tempPath("secret/secrets/alertmanager/heartbeat-url")}).out, url);
        QVERIFY(!QFile::permissions(tempPath("secret/secrets")).testAnyFlags(QFile::ExeGroup | QFile::ExeOther));
    }

private:
    QTemporaryDir m_folder;
};

HALAB_TEST(ExportCommandTest, "export_command")
#include "export_command_test.moc"
