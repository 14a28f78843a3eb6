// Tests that hand edits of an export follow a renamed machine.

#include "export_update/temporary_export.h"
#include "support/design_texts.h"
#include "support/registry.h"

#include <QFile>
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
        test::TemporaryExport folder;
        auto design = test::makeCompanyDesign();
        VERIFY_RESULT(folder.write(test::inputOf(design), target.toStdString()));
        // For Debian, this reverses the order of the machines. With Compose, that would change their variables, too.
        const std::map<std::string, std::string> names{{"mon1.example.org", "west.example.org"},
            {"mon2.example.org", target == "debian" ? "east.example.org" : "zone.example.org"}};
        for (const auto& [name, newName] : names) {
            QFile edited(folder.pathOf(name + file.toStdString()));
            QVERIFY(edited.open(QIODevice::Append) && edited.write(("# for " + newName + "\n").c_str()) > 0);
            QVERIFY(applyDesignEdit(design, {.verb = lab::DesignEdit::rename, .name = name, .to = newName}));
        }
        VERIFY_RESULT(folder.write(test::inputOf(design)));
        for (const auto& [name, newName] : names) {
            QFile moved(folder.pathOf(newName + file.toStdString()));
            QVERIFY(moved.open(QIODevice::ReadOnly));
            const std::string text = moved.readAll().toStdString();
            QVERIFY2(text.ends_with("# for " + newName + "\n") && !text.contains(name), text.c_str());
            QVERIFY(!QFile::exists(folder.pathOf(name + file.section(u'/', 0, 0).toStdString())));
        }
    }
};

HALAB_TEST(RenamedExportTest, "renamed_export")
#include "renamed_export_test.moc"
