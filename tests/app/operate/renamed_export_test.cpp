// Tests that hand edits of an export follow a renamed machine.

#include "common/output/export_folder.h"
#include "convert/design_deployment.h"
#include "export/target.h"
#include "support/design_texts.h"
#include "support/registry.h"

#include <QFile>
#include <QTemporaryDir>
#include <QTest>

using namespace halab;

class RenamedExportTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void editFollowsItsMachine_data()
    {
        QTest::addColumn<QString>("target");
        QTest::addColumn<QString>("file"); // after the machine's name
        QTest::newRow("unchanged file") << "debian"
                                        << "/etc/prometheus/rules.yml";
        QTest::newRow("file with the name") << "debian"
                                            << "/etc/prometheus/prometheus.yml";
        QTest::newRow("added file") << "debian"
                                    << "/etc/prometheus/mine.yml";
        QTest::newRow("variables") << "compose-two-machines"
                                   << ".env";
    }

    void editFollowsItsMachine()
    {
        QFETCH(const QString, target);
        QFETCH(const QString, file);
        const QTemporaryDir folder;
        auto design = test::makeCompanyDesign();
        const auto save = [&] {
            const auto exported = exports::exportDeployment(
                convert::makeDesignDeployment(design, "/lab"), *exports::findExportTarget(target.toStdString()), {});
            return app::saveExport(exported.value(), {.folder = folder.path().toStdString()}, true).value();
        };
        save();
        // For Debian, this reverses the order of the machines. With Compose, that would change their variables, too.
        const std::map<std::string, std::string> names{{"mon1.example.org", "west.example.org"},
            {"mon2.example.org", target == "debian" ? "east.example.org" : "zone.example.org"}};
        for (const auto& [name, newName] : names) {
            QFile edited(folder.filePath(name.c_str() + file));
            QVERIFY(edited.open(QIODevice::Append) && edited.write(("# for " + newName + "\n").c_str()) > 0);
            QVERIFY(applyDesignEdit(design, {.verb = lab::DesignEdit::rename, .name = name, .to = newName}));
        }
        QVERIFY(save().edits.backedUp.empty());
        for (const auto& [name, newName] : names) {
            QFile moved(folder.filePath(newName.c_str() + file));
            QVERIFY(moved.open(QIODevice::ReadOnly));
            const std::string text = moved.readAll().toStdString();
            QVERIFY2(text.ends_with("# for " + newName + "\n") && text.find(name) == std::string::npos, text.c_str());
            QVERIFY(!QFile::exists(folder.filePath(name.c_str() + file.section(u'/', 0, 0))));
        }
    }
};

HALAB_TEST(RenamedExportTest, "renamed_export")
#include "renamed_export_test.moc"
