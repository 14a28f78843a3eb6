// Tests that exporting again keeps both the changes of the design and the edits that were made in the export.

#include "base/text.h"
#include "base/yaml_access.h"
#include "common/output/export_folder.h"
#include "convert/design_deployment.h"
#include "deploy/sources/source.h"
#include "export/target.h"
#include "support/design_texts.h"
#include "support/registry.h"
#include "support/sweep.h"

#include <QDirIterator>
#include <QFile>
#include <QTemporaryDir>
#include <QTest>

#include <random>

using namespace halab;

class MergedExportTest : public QObject {
    Q_OBJECT

    std::unique_ptr<QTemporaryDir> m_folder;
    lab::ClusterDesign m_design;
    std::string m_target;

    Result<app::SavedExport> save(app::ConflictChoice onConflict = app::ConflictChoice::Undecided)
    {
        const app::ExportDestination destination{.folder = m_folder->path().toStdString(), .onConflict = onConflict};
        const auto exported = exports::exportDeployment(convert::makeDesignDeployment(m_design, "/lab"),
            *exports::findExportTarget(m_target), app::withEarlierExport({}, destination));
        HALAB_TRY(exported);
        return app::saveExport(*exported, destination, true);
    }

    std::map<std::string, std::string> readFolder() const
    {
        std::map<std::string, std::string> out;
        for (QDirIterator walk(m_folder->path(), QDir::Files | QDir::Hidden, QDirIterator::Subdirectories);
             walk.hasNext();)
            if (QFile file(walk.next()); file.open(QIODevice::ReadOnly))
                out[file.fileName().toStdString()] = file.readAll().toStdString();
        return out;
    }

    /// Changes each file with this name, as the user does for all machines.
    void editFiles(const std::string& name, const std::function<void(std::string&)>& change) const
    {
        for (auto [path, text] : readFolder())
            if (QFile file(path.c_str()); path.ends_with("/" + name)) {
                change(text);
                QVERIFY(file.open(QIODevice::WriteOnly) && file.write(text.c_str()) > 0);
            }
    }

    void replaceInFiles(const std::string& name, const QString& old, const QString& replacement) const
    {
        editFiles(name,
            [&](std::string& text) { text = QString::fromStdString(text).replace(old, replacement).toStdString(); });
    }

    bool allFilesContain(const std::string& name, const std::string& text) const
    {
        auto files = readFolder();
        std::erase_if(files,
            [&](const auto& file) { return !file.first.ends_with("/" + name) || file.first.contains("/.halab-"); });
        return !files.empty() &&
            std::ranges::all_of(files, [&](const auto& file) { return file.second.contains(text); });
    }

    /// Returns the addresses of each job, by the job's name, as a server reads them.
    std::map<std::string, std::vector<std::string>> readJobs() const
    {
        std::map<std::string, std::vector<std::string>> out;
        for (const auto& [path, text] : readFolder())
            if (path.ends_with("/prometheus.yml"))
                for (const deploy::ScrapeJob& job : deploy::readJobs(yaml::load(text, {}).value()))
                    out[job.name.value] = job.staticAddresses();
        return out;
    }

    void addHostInDesign(const std::string& job, const std::string& address)
    {
        const lab::DesignPart part{.kind = lab::PartKind::Targets, .name = job};
        const std::string addresses = readForm(m_design, part).values().at("addresses") + "\n" + address;
        QVERIFY(applyDesignEdit(m_design, makePartEdit(lab::DesignEdit::configure, part, {{"addresses", addresses}})));
    }

    void addJobByHand(const std::string& name, const std::string& address) const
    {
        editFiles("prometheus.yml", [&](std::string& text) {
            const auto item = text.rfind("- job_name:"), lineStart = text.rfind('\n', item) + 1;
            const std::string indent(item - lineStart, ' ');
            text += indent + "- job_name: " + name + "\n" + indent + "  static_configs:\n" + indent + "  - targets: [" +
                address + "]\n";
        });
    }

private Q_SLOTS:
    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        m_design = test::makeCompanyDesign();
        m_target = "compose";
    }

    static void alternatingEditsAllSurvive_data()
    {
        QTest::addColumn<QString>("target");
        QTest::addColumn<unsigned>("seed");
        unsigned seed = 0;
        for (const char* target : {"compose", "compose-two-machines", "debian"})
            if (test::isRowSampled())
                QTest::newRow(target) << target << ++seed;
    }
    void alternatingEditsAllSurvive()
    {
        QFETCH(const QString, target);
        QFETCH(const unsigned, seed);
        std::mt19937 random(seed);
        m_target = target.toStdString();
        QVERIFY(save());
        auto jobs = readJobs();
        std::vector<std::string> designedJobs{"node", "shop"};
        std::vector<std::pair<std::string, std::string>> texts; // with the name of their file
        for (int step = 0; step < 15; ++step) {
            const std::string mine = "mine" + std::to_string(step) + "x", drawn = "drawn" + std::to_string(step) + "x";
            const std::string file = std::array{"prometheus.yml", "rules.yml", "alertmanager.yml"}.at(random() % 3);
            if (random() % 2 == 0) {
                addJobByHand(mine, jobs[mine].emplace_back(mine + ".example.org:80"));
            } else {
                editFiles(file, [&, place = random()](std::string& text) {
                    text.insert(text.find('\n', place % text.size()) + 1, "# " + mine + "\n");
                });
                texts.emplace_back(file, mine);
            }
            if (const auto choice = random() % 3; choice == 0) {
                const std::string& job = designedJobs.at(random() % designedJobs.size());
                addHostInDesign(job, jobs[job].emplace_back(drawn + ".example.org:9100"));
            } else if (choice == 1) {
                QVERIFY(applyDesignEdit(m_design,
                    test::addPart(lab::PartKind::Targets,
                        {{"name", designedJobs.emplace_back(drawn)},
                            {"addresses", jobs[drawn].emplace_back(drawn + ".example.org:80")}})));
            } else {
                QVERIFY(applyDesignEdit(
                    m_design, test::addPart(lab::PartKind::Rule, {{"name", drawn}, {"expression", "up == 0"}})));
                texts.emplace_back("rules.yml", drawn);
            }
            const auto saved = save();
            QVERIFY2(saved, saved ? "" : saved.error().message.c_str());
            QVERIFY2(saved->edits.backedUp.empty() && readJobs() == jobs, mine.c_str());
            for (const auto& [name, text] : texts)
                QVERIFY2(allFilesContain(name, text), text.c_str());
            const auto before = readFolder();
            QVERIFY(save() && readFolder() == before);
        }
    }

    void conflictWritesNothingUntilASideIsChosen()
    {
        for (const auto choice : {app::ConflictChoice::Edits, app::ConflictChoice::Generated}) {
            init();
            QVERIFY(save());
            replaceInFiles("alertmanager.yml", "#alerts", "#mine");
            addJobByHand("mine", "mine.example.org:80");
            QVERIFY(applyDesignEdit(m_design, test::parseFormEdit("receiver team;channel=#drawn")));
            addHostInDesign("shop", "new.example.org:8443");
            const auto before = readFolder();
            const auto refused = save();
            QVERIFY(!refused && readFolder() == before);
            for (const char* text : {"conf/alertmanager.yml:", "#mine", "#drawn"})
                QVERIFY2(refused.error().message.contains(text), refused.error().message.c_str());
            const auto saved = save(choice);
            const bool keepsEdits = choice == app::ConflictChoice::Edits;
            QVERIFY(saved && saved->edits.backedUp.empty() == keepsEdits);
            QVERIFY(allFilesContain("alertmanager.yml", keepsEdits ? "#mine" : "#drawn"));
            QVERIFY(readJobs().contains("mine") && readJobs().at("shop").size() == 3);
            QVERIFY(save());
        }
    }

    void exportWithoutABaseLosesNoEdit()
    {
        QVERIFY(save() && QFile::remove(m_folder->filePath(".halab-base")));
        addJobByHand("mine", "mine.example.org:80");
        const auto before = readFolder();
        const auto unchanged = m_design;
        addHostInDesign("shop", "new.example.org:8443");
        QVERIFY(!save() && readFolder() == before);
        m_design = unchanged; // The file is then the one of the checksum, and becomes the base.
        QVERIFY(save());
        addHostInDesign("shop", "new.example.org:8443");
        QVERIFY(save() && readJobs().contains("mine") && readJobs().at("shop").size() == 3);
    }

    void readmeNamesWhatAProbeAndZonesNeed()
    {
        m_target = "kubernetes";
        for (const char* edit : {"probe +;name=site;prober=box.example.org:9115;addresses=https://example.org/",
                 "machine mon1.example.org;zone=east", "machine mon2.example.org;zone=west"})
            QVERIFY(applyDesignEdit(m_design, test::parseFormEdit(edit)));
        QVERIFY(save() && allFilesContain("README.md", "`box.example.org:9115`"));
        QVERIFY(allFilesContain("README.md", "topology.kubernetes.io/zone"));
    }

    void documentsDescribeTheMergedFiles()
    {
        QVERIFY(save());
        replaceInFiles("rules.yml", "alert: ShopDown", "alert: StoreDown");
        QVERIFY(save());
        QVERIFY(allFilesContain("routes.txt", "StoreDown") && !allFilesContain("routes.txt", "ShopDown"));
    }
};

HALAB_TEST(MergedExportTest, "merged_export")
#include "merged_export_test.moc"
