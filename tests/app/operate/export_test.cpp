// Tests the export page: its questions, the annotated file preview, and saving without overwriting other files.

#include "app/lab_window.h"
#include "app/user_config_folder.h"
#include "deploy/operator_inputs.h"
#include "gui/operate/cluster/cluster_start.h"
#include "gui/operate/export/annotated_file_view.h"
#include "gui/operate/export/export_page.h"
#include "gui/operate/export/export_settings_form.h"
#include "gui/operate/export/export_summary_view.h"
#include "gui/operate/export/pair_list.h"
#include "support/registry.h"

#include <QClipboard>
#include <QLabel>
#include <QLineEdit>
#include <QMessageBox>
#include <QTemporaryDir>

using namespace halab;
using namespace halab::app;
using test::LabWindow;
using test::Student;

namespace {

QByteArray readFileBytes(const QString& path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

/// Selects the row with `id`, as a click would.
void selectRowById(PairList& list, const QString& id)
{
    for (int row = 0; row < list.count() && list.currentId() != id; ++row)
        list.setCurrentRow(row);
    QCOMPARE(list.currentId(), id);
}

QString summaryOf(const ExportPage& page) { return page.findChild<ExportSummaryView*>()->text(); }

} // namespace

class ExportTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { LabWindow::useOwnSettings(); }
    void init() { QSettings().clear(); }
    void cleanup() { Theme::instance().setTextScale(1); }

    /// Uses the keyboard to choose an export target, preview and copy a file, and leave the page. The lab is paused
    /// while the export page is open.
    void supportsKeyboardNavigation()
    {
        LabWindow lab;
        Student student(lab.window());
        auto* page = openExportPage(lab, student);
        QVERIFY(lab.window().controller().isPaused());
        QCOMPARE(page->settingsForm()->targets()->currentId(), QStringLiteral("compose"));
        QVERIFY(page->settingsForm()->targets()->hasFocus());
        student.key(Qt::Key_Down);
        QCOMPARE(page->settingsForm()->targets()->currentId(), QStringLiteral("compose-two-machines"));
        QVERIFY(student.find(QStringLiteral("exportMachine1")));
        student.key(Qt::Key_Up);
        QVERIFY(student.tabTo([&](const QWidget* widget) { return widget == page->files(); }));
        while (page->files()->currentId() != QStringLiteral("conf/prometheus.yml"))
            student.key(Qt::Key_Down);
        student.key(Qt::Key_F8);
        QVERIFY(page->text()->hasFocus());
        QVERIFY2(page->text()->accessibleDescription().contains(QStringLiteral("added")),
            qPrintable(page->text()->accessibleDescription()));
        student.key(Qt::Key_C, Qt::ControlModifier);
        QCOMPARE(QGuiApplication::clipboard()->text(), page->text()->text());
        student.key(Qt::Key_Escape);
        QVERIFY(lab.window().isInLab());
        QVERIFY(!lab.window().controller().isPaused());
    }

    /// Saves an export, in which rules.yml must equal the lab's file. Saving over an earlier export, or into a folder
    /// with other files, must open a dialog instead of writing.
    void writesFilesAndAsksBeforeOverwriting()
    {
        const QTemporaryDir folder;
        LabWindow lab;
        Student student(lab.window());
        auto* page = openExportPage(lab, student);
        selectRowById(*page->files(), QStringLiteral("conf/prometheus.yml"));
        const auto target = folder.filePath(QStringLiteral("pair"));
        page->save(target); // deferred until the export has been verified
        QVERIFY(student.waitFor([&] { return page->isTrialFinished(); }));
        QVERIFY(summaryOf(*page).contains(QStringLiteral("8 of 8")));
        QCOMPARE(student.find<QLabel>(QStringLiteral("exportChecked"))->text(),
            "Next: install it as README.md describes. REPORT.md says what has changed.");
        QVERIFY(readFileBytes(target + QStringLiteral("/REPORT.md")).contains("Holds after"));
        const auto* openButton = student.find(QStringLiteral("exportOpen"));
        QVERIFY(openButton && openButton->hasFocus());
        QCOMPARE(QString::fromUtf8(readFileBytes(target + QStringLiteral("/conf/rules.yml"))),
            QString::fromUtf8(
                readFileBytes(LabWindow::labs() + QStringLiteral("/../conf/high_availability/rules.yml"))));
        QVERIFY(readFileBytes(target + QStringLiteral("/README.md")).startsWith("Written by HA Lab"));

        QVERIFY(QFile::remove(target + QStringLiteral("/compose.yaml")));
        page->save(target); // asks for confirmation
        auto* question = student.waitFor([] { return QApplication::activeModalWidget() != nullptr; })
            ? QApplication::activeModalWidget()
            : nullptr;
        QVERIFY(question);
        QVERIFY(!QFile::exists(target + QStringLiteral("/compose.yaml")));
        question->close();

        const auto occupiedFolder = folder.filePath(QStringLiteral("taken"));
        QVERIFY(QDir().mkpath(occupiedFolder));
        QFile userFile(occupiedFolder + QStringLiteral("/mine.txt"));
        QVERIFY(userFile.open(QIODevice::WriteOnly) && userFile.write("mine") == 4);
        userFile.close();
        page->save(occupiedFolder);
        QVERIFY(student.waitFor([] { return QApplication::activeModalWidget() != nullptr; }));
        QApplication::activeModalWidget()->close();
        QCOMPARE(QDir(occupiedFolder).entryList(QDir::Files).size(), 1);
    }

    /// An invalid notification URL marks its field as wrong. The error message stays until both the notification URL
    /// and the heartbeat URL are valid.
    void marksInvalidInput()
    {
        LabWindow lab;
        Student student(lab.window());
        auto* page = openExportPage(lab, student);
        page->settingsForm()->targets()->setFocus();
        student.key(Qt::Key_End);
        while (page->settingsForm()->targets()->currentId() != QStringLiteral("debian"))
            student.key(Qt::Key_Up);
        auto* urlField = student.find<QLineEdit>(QStringLiteral("exportNotifications"));
        const auto* errorLabel = student.find<QLabel>(QStringLiteral("exportMistake"));
        QVERIFY2(errorLabel, "the lab's webhook does not exist on real machines");
        student.click(urlField);
        student.type(QStringLiteral("pager"));
        QCOMPARE(urlField->property("state").toString(), QStringLiteral("wrong"));
        lab.pictures(QStringLiteral("export-wrong"));
        urlField->setText(QStringLiteral("https://pager.example/hook"));
        QVERIFY2(errorLabel->isVisible(), "the heartbeat still goes to the lab's webhook");
        student.find<QLineEdit>(QStringLiteral("exportHeartbeat"))->setText(QStringLiteral("https://beat.example/1"));
        QVERIFY(urlField->property("state").toString().isEmpty());
        QVERIFY2(!errorLabel->isVisible(), qPrintable(errorLabel->text()));
        QVERIFY2(summaryOf(*page).contains(QStringLiteral("2 values are to be filled in: 192.0.2.11, 192.0.2.12")),
            qPrintable(summaryOf(*page)));
        student.find(QStringLiteral("exportMachine2"))->setFocus();
        student.key(Qt::Key_Tab);
        QVERIFY(urlField->hasFocus());
    }

    void savesChosenReleaseAndDoesNotDowngradeIt()
    {
        const QTemporaryDir folder;
        LabWindow lab;
        Student student(lab.window());
        auto* page = openExportPage(lab, student);
        page->showDeployment(QStringLiteral("Quay"), deploy::readDeployment(test::composePairFiles({})).deployment);
        auto* release = student.find<QLineEdit>(QStringLiteral("exportPrometheusRelease"));
        release->setText(QStringLiteral("1.8"));
        QVERIFY(!page->settingsForm()->isValid());
        lab.pictures(QStringLiteral("export-release"));
        release->setText(QStringLiteral("3.5.1"));
        page->save(folder.path());
        const QString compose = folder.filePath(QStringLiteral("compose.yaml"));
        QVERIFY(student.waitFor([&] { return readFileBytes(compose).contains("prometheus:v3.5.1"); }));

        release->clear();
        selectRowById(*page->files(), QStringLiteral("compose.yaml"));
        QVERIFY(page->text()->text().contains(QLatin1String("prometheus:v2.53.5")));
        page->save(folder.path());
        QVERIFY(student.waitFor([] { return QApplication::activeModalWidget() != nullptr; }));
        QApplication::activeModalWidget()->close();
        QVERIFY(page->text()->text().contains(QLatin1String("prometheus:v3.5.1")));
    }

    void asksBeforeLosingAlerts()
    {
        LabWindow lab;
        Student student(lab.window());
        auto* page = openExportPage(lab, student);
        page->showDeployment(QStringLiteral("Quay"), deploy::readDeployment(test::chartWithMonitorsFiles()).deployment);
        student.find<QLineEdit>(QStringLiteral("exportNotifications"))
            ->setText(QStringLiteral("http://pager.example/"));
        QVERIFY(student.waitFor([&] { return page->isTrialFinished(); }));
        QVERIFY2(summaryOf(*page).section(u'\n', 0, 0).endsWith(QStringLiteral("1 of 1 alerts is lost.")),
            qPrintable(summaryOf(*page)));
        QVERIFY(student.find<QLabel>(QStringLiteral("exportMistake"))->text().contains(QStringLiteral("no effect")));
        lab.pictures(QStringLiteral("export-lost"));
        student.click(student.find(QStringLiteral("exportSave")));
        QVERIFY(student.waitFor([] { return QApplication::activeModalWidget() != nullptr; }));
        const auto* question = qobject_cast<QMessageBox*>(QApplication::activeModalWidget());
        QVERIFY(question && question->text().contains(QStringLiteral("loses alerts")));
        QApplication::activeModalWidget()->close();
    }

    /// The nodes of an opened deployment run without TLS and limits, but its export must have them.
    void exportsOpenedDeploymentWithChosenNames()
    {
        const test::UserConfigFolder folder;
        folder.writeAlertmanager();
        folder.write(QStringLiteral("web.yml"), "tls_server_config: {cert_file: a.pem, key_file: a.key}\n");
        folder.write(QStringLiteral("compose.yaml"),
            "services:\n  horn:\n    image: prom/alertmanager:v0.28.1\n    mem_limit: 3g\n    volumes: ['.:/conf']\n   "
            " command: [--config.file=/conf/alertmanager.yml, --web.config.file=/conf/web.yml]\n");
        LabWindow lab;
        Student student(lab.window());
        lab.window().labOpener().openCluster(clusterFromFiles({folder.path()}).value());
        QVERIFY(student.waitFor([&] { return lab.window().isInLab() && student.snapshot(); }));
        lab.window().labExport().show();
        QVERIFY(student.waitFor([&] { return lab.window().labExport().page() != nullptr; }));
        auto* page = lab.window().labExport().page();
        page->settingsForm()->targets()->setFocus();
        for (int i = 0; i < 3; ++i)
            student.key(Qt::Key_Down);
        QCOMPARE(page->settingsForm()->targets()->currentId(), QStringLiteral("kubernetes"));
        student.find<QLineEdit>(QStringLiteral("exportName"))->setText(QStringLiteral("quay"));
        auto* nameSpace = student.find<QLineEdit>(QStringLiteral("exportNamespace"));
        nameSpace->setText(QStringLiteral("Harbour"));
        QVERIFY(!page->settingsForm()->isValid());
        lab.pictures(QStringLiteral("export-names"));
        nameSpace->setText(QStringLiteral("harbour"));
        selectRowById(*page->files(), QStringLiteral("alertmanager.yaml"));
        for (const char* part : {"harbour/quay-alertmanager", "memory: 3Gi", "--web.config.file"})
            QVERIFY2(page->text()->text().contains(QLatin1String(part)), part);
        // The Prometheus that only the lab needs is not part of the export.
        selectRowById(*page->files(), QStringLiteral("kustomization.yaml"));
        QVERIFY(page->text()->text().contains(QLatin1String("alertmanager.yaml")));
        QVERIFY(!page->text()->text().contains(QLatin1String("prometheus.yaml")));
    }

    void capturesScreenshots_data()
    {
        QTest::addColumn<QSize>("size");
        QTest::addColumn<double>("text");
        QTest::newRow("large") << QSize(1440, 900) << 1.0;
        QTest::newRow("small") << QSize(1024, 640) << 1.0;
        QTest::newRow("large-200") << QSize(1440, 900) << 2.0;
    }

    void capturesScreenshots()
    {
        QFETCH(QSize, size);
        QFETCH(double, text);
        Theme::instance().setTextScale(text);
        LabWindow lab(size);
        Student student(lab.window());
        auto* page = openExportPage(lab, student);
        selectRowById(*page->files(), QStringLiteral("conf/prometheus.yml"));
        QVERIFY(student.waitFor([&] { return page->isTrialFinished(); }));
        const auto name = QStringLiteral("export-") + QString::fromLatin1(QTest::currentDataTag());
        lab.pictures(name);
        for (const auto* part : {"tab:questions", "tab:file", "tab:proof"}) {
            auto* tab = student.find(QString::fromLatin1(part));
            if (!tab)
                continue;
            student.click(tab);
            lab.picture(name + u'-' + QString::fromLatin1(part).mid(4));
        }
    }

private:
    static ExportPage* openExportPage(LabWindow& lab, Student& student)
    {
        lab.open(QStringLiteral("lose-one-prometheus"));
        [&] { QVERIFY2(student.reaches(QStringLiteral("predict")), student.story()); }();
        student.key(Qt::Key_S, Qt::ControlModifier | Qt::ShiftModifier);
        // The page appears only after the nodes have reported their current files.
        student.waitFor(
            [&] { return lab.window().labExport().page() && lab.window().labExport().page()->isVisible(); });
        return lab.window().labExport().page();
    }
};

HALAB_TEST(ExportTest, "export")
#include "export_test.moc"
