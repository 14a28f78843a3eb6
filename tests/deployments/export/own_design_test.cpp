// Tests the export of a design that began with the builder's pair: its sample job, its machines' names, and the
// receiver of its first test alert.

#include "base/text.h"
#include "convert/cluster.h"
#include "convert/design_deployment.h"
#include "convert/selection.h"
#include "export/configuration/sample_jobs.h"
#include "export/export_support.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::test;

class OwnDesignTest : public QObject {
    Q_OBJECT

    /// Returns the builder's cluster after each of `changes`, "OLD=>NEW", was made in all files.
    static deploy::Deployment buildDesign(const QStringList& changes, const convert::ClusterCounts& counts = {})
    {
        auto files = convert::buildCluster(counts).files;
        for (const QString& change : changes) {
            const auto before = files;
            for (auto& [path, text] : files)
                text = QString(text.c_str()).replace(change.section("=>", 0, 0), change.section("=>", 1)).toStdString();
            if (files == before)
                qFatal("this changes nothing: %s", qPrintable(change));
        }
        return convert::readLabFiles(files).value();
    }

    static exports::ExportResult exportDesign(
        const deploy::Deployment& design, std::string_view target, bool keepsSampleJobs = true)
    {
        exports::ExportOptions options;
        options.keepsSampleJobs = keepsSampleJobs;
        return exports::exportDeployment(design, *exports::findExportTarget(target), options).value();
    }

    static QString scrapedJobsOf(const exports::ExportResult& exported)
    {
        const auto readBack = exports::readExportBack(exported);
        QStringList out;
        for (const auto& job : readBack.deployment.serversOfKind(deploy::ServerKind::Prometheus)[0]->prometheus->jobs)
            if (job.name.value != "prometheus")
                out << QString::fromStdString(job.name.value + "=" + joined(job.staticAddresses(), ","));
        return out.join(u' ');
    }

private Q_SLOTS:
    void leavesOutSampleTargets_data()
    {
        QTest::addColumn<QStringList>("changes");
        QTest::addColumn<QString>("samples");
        QTest::addColumn<QString>("remainingJobs");
        QTest::addColumn<int>("lostAlerts");
        const auto row = [](const char* name, const QStringList& changes, const char* samples, const char* jobs,
                             int lost = 0) { QTest::newRow(name) << changes << samples << jobs << lost; };
        row("as built", {}, "app:8080", "");
        row("renamed", {"app=>till"}, "till:8080", "");
        row("in one job with a real target", {"- app:8080=>- app:8080\n    - shop.example.org:80"}, "app:8080",
            "app=shop.example.org:80");
        row("in flow style",
            {"- job_name: app\n  static_configs:\n  - targets:\n    - app:8080=>"
             "- {job_name: a, static_configs: [{targets: ['app:8080']}]}\n"
             "- {job_name: b, static_configs: [{targets: ['app:8080', 'b.example.org:80']}]}"},
            "app:8080", "b=b.example.org:80");
        row("a real job of the same name", {"app:8080=>app.example.org:8080"}, "", "app=app.example.org:8080");
        row("a node that also gets samples", {"rule_files:=>remote_write: [{url: 'http://app:8080/'}]\nrule_files:"},
            "", "app=app:8080");
        row("a rule that needs it", {R"(up == 0=>up{job="app"} == 0)"}, "app:8080", "", 1);
        row("a rule that also has other jobs", {R"(up == 0=>up{job=~"app|prometheus"} == 0)"}, "app:8080", "");
    }
    void leavesOutSampleTargets()
    {
        QFETCH(const QStringList, changes);
        QFETCH(const QString, samples);
        const auto design = buildDesign(changes);
        QCOMPARE(joined(exports::findSampleTargets(design).addresses), samples.toStdString());
        const auto kept = exportDesign(design, "compose"), exported = exportDesign(design, "compose", false);
        QCOMPARE(QString(textsOf(kept).at("README.md").c_str()).contains("--no-sample-jobs"), !samples.isEmpty());
        QTEST(scrapedJobsOf(exported), "remainingJobs");
        QTEST(int(exported.alertVerdicts.count(exports::AlertFate::Lost)), "lostAlerts");
        QCOMPARE(exported.alertVerdicts.count(exports::AlertFate::MaybeLost), 0U);
        QCOMPARE(exported.unusedOptions.empty(), !samples.isEmpty());
    }

    void onlyReportNamesOmittedSample_data()
    {
        QTest::addColumn<QString>("target");
        for (const auto& target : exports::exportTargets())
            QTest::newRow(target.name.data()) << target.name.data();
    }
    void onlyReportNamesOmittedSample()
    {
        QFETCH(const QString, target);
        const auto exported = exportDesign(buildDesign({}), target.toStdString(), false);
        QCOMPARE(joined(exported.newErrors), std::string());
        for (const auto& [path, text] : textsOf(exported))
            QVERIFY2((text.contains("app:8080")) == (path == "REPORT.md"), path.c_str());
    }

    void userDeploymentHasNoSamples()
    {
        auto design = buildDesign({});
        design.isLab = false;
        QVERIFY(exports::findSampleTargets(design).addresses.empty());
    }

    void readsBackMachinesOfAnyName_data()
    {
        QTest::addColumn<QString>("target");
        QTest::addColumn<QStringList>("names");
        for (const char* target : {"compose-two-machines", "debian"})
            for (const char* names : {"mon1.corp.example mon2.corp.example", "district-1 mon2", "mon1 mon2 default",
                     "sample template", "mon-test mon-prod", "old docs", "monitoring data"})
                QTest::addRow("%s: %s", target, names) << target << QString(names).split(u' ');
    }
    void readsBackMachinesOfAnyName()
    {
        QFETCH(const QString, target);
        QFETCH(const QStringList, names);
        const int count = int(names.size());
        QStringList changes;
        for (int i = 0; i < count; ++i)
            changes << QStringLiteral("machine-%1=>%2").arg(i + 1).arg(names[i]);
        const auto design = buildDesign(changes, {.prometheus = count, .alertmanagers = count, .machines = count});
        auto texts = textsOf(exportDesign(design, target.toStdString()));
        if (const auto own = texts.find(names.front().toStdString() + ".env"); own != texts.end()) {
            // A true sample is no machine, although it names a peer and a script names it.
            texts["example.env"] = QString(own->second.c_str()).replace("REPLICA=", "REPLICA=x").toStdString();
            texts["compose.sh"] += "cp example.env new.env\n";
        }
        const auto selected = convert::selectDeployment(deploy::readDeployment(texts));
        QVERIFY(selected);
        for (const auto kind : {deploy::ServerKind::Prometheus, deploy::ServerKind::Alertmanager})
            QCOMPARE(std::ssize(selected->deployment.serversOfKind(kind)), count);
    }

    void verifyNamesReceiverOfTestAlert_data()
    {
        QTest::addColumn<QString>("routes");
        QTest::addColumn<QString>("sentence");
        QTest::newRow("another route") << "{receiver: pager, matchers: [severity=page]}"
                                       << "for TryIt at the receiver `pager`.";
        QTest::newRow("two routes") << "{receiver: pager, continue: true}, {receiver: chat}"
                                    << "at each of the receivers `pager` and `chat`.";
        QTest::newRow("nobody") << "{receiver: void, matchers: [alertname!=InstanceDown]}"
                                << "send TryIt to `void`, which notifies nobody.";
    }
    void verifyNamesReceiverOfTestAlert()
    {
        QFETCH(const QString, routes);
        QFETCH(const QString, sentence);
        const auto design = buildDesign({"route:\n=>route:\n  routes: [" + routes + "]\n",
            "receivers:\n=>receivers:\n- {name: void}\n- {name: pager, webhook_configs: [{url: 'http://p.example/'}]}\n"
            "- {name: chat, webhook_configs: [{url: 'http://c.example/'}]}\n"});
        const QString readme = textsOf(exportDesign(design, "compose")).at("README.md").c_str();
        QVERIFY2(readme.contains(sentence), qPrintable(readme.section("## Verify", 1)));
    }
};

HALAB_TEST(OwnDesignTest, "own_design")
#include "own_design_test.moc"
