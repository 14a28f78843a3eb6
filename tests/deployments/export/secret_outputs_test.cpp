// Tests that no secret of secret_table.h leaks into exports, links, recordings, findings or error messages.

#include "base/gzip_stream.h"
#include "convert/cluster.h"
#include "export/secret_table.h"
#include "export/target.h"
#include "oracle/processes.h"
#include "redact/redactor.h"
#include "redact/secret_lines.h"
#include "support/registry.h"
#include "support/sample_links.h"
#include "support/small_lab.h"
#include "support/sweep.h"

using namespace halab;
using test::secret_table::findLeak;

class SecretOutputsTest : public QObject {
    Q_OBJECT

    using FileContents = std::map<std::string, std::string>;

    std::unique_ptr<QTemporaryDir> m_folder;

    static void addYamlStyleRows()
    {
        QTest::addColumn<int>("unused");
        for (const auto& [name, style] : test::secret_table::styles)
            if (test::isRowSampled())
                QTest::newRow(name.c_str()) << 0;
    }
    static const std::string& currentYamlStyle() { return test::secret_table::styles.at(QTest::currentDataTag()); }

    void writeInput(const FileContents& files) const
    {
        QDir(m_folder->path()).mkpath("in/conf");
        for (const auto& [path, text] : files)
            test::writeFile(m_folder->filePath("in/") + path.c_str(), QByteArray::fromStdString(text));
    }
    test::Ran runHalab(const QString& arguments) const
    {
        return test::run("env",
            QStringList{"-C", m_folder->path(), "XDG_DATA_HOME=" + m_folder->path(), test::ourProgram()} +
                arguments.split(' '));
    }
    static QString findLeakInOutput(const test::Ran& result)
    {
        return findLeak((result.out + result.err).toStdString());
    }
    std::string readDecompressed(const QString& path) const
    {
        QFile file(m_folder->filePath(path));
        std::string text;
        if (file.open(QIODevice::ReadOnly))
            (void)forEachGzipChunk(file.readAll().toStdString(), [&](std::string_view chunk) {
                text += chunk;
                return Status();
            });
        return text;
    }
    static Result<exports::ExportResult> exportTo(const FileContents& files, std::string_view target)
    {
        return exportDeployment(deploy::readDeployment(files).deployment, *exports::findExportTarget(target), {});
    }
    static std::string concatenateFiles(const exports::ExportResult& exported)
    {
        return joined(exported.files, "", [](const auto& file) { return textOf(file.lines); });
    }

private Q_SLOTS:
    void init() { m_folder = std::make_unique<QTemporaryDir>(); }

    void removesEverySecretFieldOfAlertmanager_data() { addYamlStyleRows(); }
    void removesEverySecretFieldOfAlertmanager()
    {
        int counter = 0;
        auto files = test::flawedPairFiles();
        const auto& text = files["alertmanager.yml"] =
            test::secret_table::render(test::secret_table::allAlertmanagerFields(), currentYamlStyle(), counter);
        QVERIFY(QString::fromStdString(text).count("hush") > 150);
        const auto redacted = redact::Redactor().redactFile("alertmanager.yml", text);
        QCOMPARE(findLeak(redacted), "");
        QVERIFY(yaml::load(redacted, "", yaml::Dialect::GoV2));
        QCOMPARE(std::ranges::count(redacted, '\n'), std::ranges::count(text, '\n'));
        const auto exported = exportTo(files, "compose");
        QVERIFY2(exported, exported ? "" : exported.error().toString().c_str());
        QCOMPARE(findLeak(concatenateFiles(*exported)), "");
    }

    void exportsHaveNoSecrets_data() { addYamlStyleRows(); }
    void exportsHaveNoSecrets()
    {
        for (const auto& target : exports::exportTargets()) {
            const auto exported = exportTo(test::secret_table::deployment(currentYamlStyle()), target.name);
            QVERIFY2(exported, exported ? "" : exported.error().toString().c_str());
            QCOMPARE(findLeak(concatenateFiles(*exported)), "");
            for (const auto& finding : exported->findings)
                QVERIFY2(!finding.rule.ends_with("-refused"), finding.message.c_str());
        }
    }

    void linksHaveNoSecrets_data() { addYamlStyleRows(); }
    void linksHaveNoSecrets()
    {
        const auto cluster = convert::makeClusterFiles(
            deploy::readDeployment(test::secret_table::deployment(currentYamlStyle())).deployment, "pair");
        QVERIFY(cluster);
        const auto files = test::makeLinkOrAbort(share::makeClusterDraft("pair", cluster->files, 1)).link.files;
        QCOMPARE(files.size(), cluster->files.size());
        QCOMPARE(findLeak(joined(files, "", &FileContents::value_type::second)), "");
    }

    void recordingsHaveNoSecretsAndCanBeResumed_data() { addYamlStyleRows(); }
    void recordingsHaveNoSecretsAndCanBeResumed()
    {
        writeInput(test::secret_table::deployment(currentYamlStyle()));
        test::writeFile(m_folder->filePath("script"), "fire DiskFull\nwait 40s\n");
        for (const QString input : {"in", "run.halab"}) {
            const auto result = runHalab("run --runtime=simulated --script=script --record=run.halab " + input);
            QVERIFY2(result.code == 0, result.err.constData());
            QCOMPARE(findLeakInOutput(result), "");
            const auto text = readDecompressed("run.halab");
            QVERIFY(text.contains("pager.example/removed-"));
            QCOMPARE(findLeak(text), "");
        }
    }

    void masksExactlyTheLinesWithASecret()
    {
        for (const auto& [path, text] : test::secret_table::deployment("<V>")) {
            const redact::SecretLines secretLines(path, {text});
            for (const auto& line : splitAt(text, '\n')) {
                QCOMPARE(findLeak(secretLines.mask(line)), "");
                QVERIFY2(!findLeak(line).isEmpty() || secretLines.mask(line) == line, line.c_str());
            }
        }
    }

    void findingsHaveNoSecrets()
    {
        writeInput(test::secret_table::deployment("<V>"));
        test::writeFile(m_folder->filePath("tests.yml"),
            "config_file: in/alertmanager.yml\ntemplate_files: [in/own.tmpl]\ntests:\n- alerts: [{labels: {alertname: "
            "A}}]\n"
            "  expected_notifications: [{receiver: pager, integration: email, contains: missing}]\n");
        // The shard has a killed Alertmanager, a cut link and failing receivers. Each run notifies all integrations.
        for (const auto& [command, expectedText] : std::map<QString, QByteArray>{
                 {"check --format=json in", "alertmanager-not-told"}, {"test notifications tests.yml", "X-Api-Key"},
                 {"drill --format=json --shard=10/15 --save=saved in", "alertmanager-1:9093"}}) {
            const auto result = runHalab(command);
            QVERIFY2((result.out + result.err).contains(expectedText), (result.out + result.err).constData());
            QCOMPARE(findLeakInOutput(result), "");
        }
        const auto recordings = QDir(m_folder->filePath("saved")).entryList(QDir::Files);
        QVERIFY(recordings.contains("notified-kill-alertmanager-1.halab") &&
            recordings.contains("notified-receiver-refuses.halab"));
        for (const auto& name : recordings)
            QCOMPARE(findLeak(readDecompressed("saved/" + name)), "");
    }

    void errorsHaveNoSecrets_data()
    {
        QTest::addColumn<int>("unused");
        for (const char* settings : {"url: 'https://anna:hush#1@a.example/'", "url: 'https://anna:hush/1@a.example/'",
                 "url: 'https://a.example/hush%zz'", "url: 'hush:x@a.example'",
                 "url: 'http://a/', http_config: {basic_auth: hush}",
                 "url: 'http://a/', http_config: {authorization: hush-and-much-more}"})
            if (test::isRowSampled())
                QTest::newRow(settings) << 0;
    }
    void errorsHaveNoSecrets()
    {
        auto files = test::flawedPairFiles();
        files["alertmanager.yml"] +=
            std::string("- name: other\n  webhook_configs: [{") + QTest::currentDataTag() + "}]\n";
        writeInput(files);
        test::writeFile(m_folder->filePath("tests.yml"),
            "config_file: in/alertmanager.yml\ntests: [{alerts: [{labels: {a: b}, expected_receivers: [pager]}]}]\n");
        for (const char* command : {"check --format=sarif in", "drill --format=json in", "test notifications tests.yml",
                 "run --runtime=simulated --script=/dev/null in", "draw --to=a.svg in", "export --to=out in"}) {
            const auto result = runHalab(command);
            QVERIFY2(result.code >= 0 && !(result.out + result.err).isEmpty(), command);
            QVERIFY2(findLeakInOutput(result).isEmpty(), qPrintable(command + findLeakInOutput(result)));
        }
    }

    void redactedRecordingKeepsItsGrade()
    {
        QVERIFY(
            test::writeSmallLab(m_folder->filePath("in"), "objectives: ['Open https://anna:hush@wiki.example/']\n"));
        QCOMPARE(runHalab("run --runtime=simulated --solve --record=run.halab in").code, 0);
        QCOMPARE(findLeak(readDecompressed("run.halab")), "");
        const auto graded = runHalab("grade --recording run.halab");
        QVERIFY2(graded.code == 0 && graded.out.contains("100"), graded.out.constData());
    }

    void writesNothingIfASecretRemains()
    {
        auto files = test::flawedPairFiles();
        files["conf/prometheus.yml"] += "  bearer_token: xQ7hushZ1\n  params: {xQ7hushZ1: [a]}\n";
        writeInput(files);
        const auto result = runHalab("export --no-trial --to=out in");
        QVERIFY2(result.code == 1 && result.err.contains("would contain a secret from /etc/prometheus/prometheus.yml"),
            result.err.constData());
        QCOMPARE(findLeakInOutput(result), "");
        QVERIFY(!QFile::exists(m_folder->filePath("out")));
    }

    void exportsNameThatEndsAWebhookUrl_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("path");
        QTest::addColumn<QString>("fileName");
        const auto row = [](const QString& name, const QString& path, const QString& fileName = {}) {
            QTest::newRow(qPrintable(name + " at " + path)) << name << path << (fileName.isEmpty() ? name : fileName);
        };
        for (const QString name : {"DevOpsTeam", "office365", "team1database", "k8sOnCall24x7"})
            for (const QString prefix : {"/", "/alertmanager/", "/hooks/xQ7hushZ1/", "/in?team="})
                row(name, prefix + name);
        row("DevOpsTeam-critical", "/DevOpsTeam");
        row("DevOps Team", "/DevOps-Team", "DevOps-Team");
        row("дежурный", "/in", "receiver-d4169f");
        row("Büro", "/in", "B-ro-96eece");
    }
    void exportsNameThatEndsAWebhookUrl()
    {
        QFETCH(const QString, name);
        QFETCH(const QString, path);
        QFETCH(const QString, fileName);
        auto files = test::flawedPairFiles();
        const auto route = QString("route:\n  receiver: %1\n  routes: [{matchers: ['team=\"%1\"']}]\n").arg(name);
        files["alertmanager.yml"] = (route + "receivers:\n- webhook_configs: [{url: 'https://chat.example" + path +
            "'}]\n  name: " + name + "\n")
                                        .toStdString();
        const auto exported = exportTo(files, "compose");
        QVERIFY2(exported, exported ? "" : exported.error().toString().c_str());
        const auto text = QString::fromStdString(concatenateFiles(*exported));
        QVERIFY(text.contains("  name: " + name + "\n") && text.contains("team=\"" + name + "\""));
        QVERIFY(text.contains("secrets/alertmanager/" + fileName + "-url"));
        QVERIFY(!text.contains("chat.example" + path));
        QCOMPARE(findLeak(text.toStdString()), "");
    }

    void exportsKeepWhatOnlyResemblesASecret()
    {
        auto files = test::flawedPairFiles();
        files["conf/prometheus.yml"] += "  basic_auth: {username: anna, password: disks}\n";
        files["conf/rules.yml"] +=
            "  - alert: Http5xxErrorRateTooHigh\n"
            "    expr: kube_secret_info{secret=\"tls\"} and job:token:rate5m and vault_token == 0\n"
            "    labels: {secret: '{{ $labels.secret }}', token: btc}\n"
            "    annotations:\n"
            "      summary: 'Token: expired. The Bearer token is old.'\n"
            "      graph: https://graphs.example/d/efa86fd1d0c121a26444b636a3f509a8?code=500\n";
        const auto exported = exportTo(files, "compose");
        QVERIFY(exported);
        QCOMPARE(textOf(exported->file("conf/rules.yml")->lines), files["conf/rules.yml"]);
    }

    void redactsCopiesOfSecretInEveryEncoding()
    {
        redact::Redactor redactor;
        redactor.redactFile(
            "a.yml", "password: 'xQ7hush&\"Z 1'\ntoken: sesame\napi_key: crew\nname: crew\nsecret: status\n");
        const auto secrets = redactor.secrets();
        for (const char* copy :
            {"xQ7hush&\"Z 1", "xQ7hush\\u0026\\\"Z 1", "xQ7hush%26%22Z+1", "eFE3aHVzaCYiWiAx", "sesame"})
            QCOMPARE(secrets.replaceIn(std::string("(") + copy + ")"), "(removed)");
        QCOMPARE(secrets.replaceIn("crew status sesames"), "crew status sesames");
        QCOMPARE(secrets.replaceInJson("{\"sesame\":\"a\\nsesame\"}"), "{\"sesame\":\"a\\nremoved\"}");
    }
};

HALAB_TEST(SecretOutputsTest, "secret_outputs")

#include "secret_outputs_test.moc"
