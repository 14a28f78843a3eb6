// Tests the export page: its questions, the annotated file preview, and saving without overwriting other files.

#include "app/lab_window.h"
#include "app/user_config_folder.h"
#include "convert/design_deployment.h"
#include "deploy/operator_inputs.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/operate/cluster/cluster_start.h"
#include "gui/operate/export/annotated_file_view.h"
#include "gui/operate/export/export_generator.h"
#include "gui/operate/export/export_page.h"
#include "gui/operate/export/export_settings_form.h"
#include "gui/operate/export/export_summary_view.h"
#include "gui/operate/export/pair_list.h"
#include "support/registry.h"
#include "support/sweep.h"

#include <QCheckBox>
#include <QClipboard>
#include <QFileDialog>
#include <QLabel>
#include <QLayout>
#include <QLineEdit>
#include <QMessageBox>
#include <QPushButton>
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

void waitForFiles(const ExportPage& page)
{
    QVERIFY(test::waitFor([&] { return page.isUpToDate(); }));
}

/// Opens the file `id` of the current settings, as two clicks would.
void selectFile(ExportPage& page, const QString& id)
{
    waitForFiles(page);
    page.findChild<QAbstractButton*>(QStringLiteral("tab:file"))->click();
    PairList& list = *page.files();
    for (int row = 0; row < list.count() && list.currentId() != id; ++row)
        list.setCurrentRow(row);
    QCOMPARE(list.currentId(), id);
}

QString summaryOf(const ExportPage& page) { return page.findChild<ExportSummaryView*>()->text(); }

/// Returns the texts of the values to fill in, without their commands.
QStringList valuesToFillIn(const ExportPage& page)
{
    waitForFiles(page);
    QStringList out;
    const QLayout* rows = page.findChild<QWidget*>(QStringLiteral("exportValues"))->layout();
    for (int i = 0; i < rows->count(); ++i)
        out << rows->itemAt(i)->widget()->findChild<WrapLabel*>()->text();
    return out;
}

/// Clicks the visible button of the value or command whose text contains `part`.
void clickButtonFor(const ExportPage& page, const char* part)
{
    waitForFiles(page);
    const auto buttons = page.findChildren<QPushButton*>();
    const auto found = std::ranges::find_if(buttons, [&](const QPushButton* button) {
        return button->isVisible() && button->accessibleDescription().contains(QLatin1String(part));
    });
    QVERIFY2(found != buttons.end(), part);
    (*found)->click();
}

/// Shows `page` alone, with the builder's pair on two machines.
void showBuiltPair(ExportPage& page, QSize size = {1366, 768})
{
    page.resize(size);
    page.showDeployment(
        QStringLiteral("Pair"), ExportInput{*convert::readLabFiles(convert::buildCluster({.machines = 2}).files)});
    page.show();
    page.focusFirst();
    waitForFiles(page);
}

} // namespace

class ExportTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        LabWindow::useOwnSettings();
        QCoreApplication::setAttribute(Qt::AA_DontUseNativeDialogs);
    }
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
        waitForFiles(*page);
        QVERIFY(student.tabTo([](const QWidget* widget) { return widget->objectName() == u"copyCommand"; }));
        student.key(Qt::Key_Space);
        QCOMPARE(QGuiApplication::clipboard()->text(), QApplication::focusWidget()->accessibleDescription());
        QVERIFY(QGuiApplication::clipboard()->text().startsWith(u"chmod -R a+rX"));
        QVERIFY(student.tabTo([](const QWidget* widget) { return widget->objectName() == u"tab:overview"; }));
        student.key(Qt::Key_Right);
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
        selectFile(*page, QStringLiteral("conf/prometheus.yml"));
        const auto target = folder.filePath(QStringLiteral("pair"));
        page->save(target); // deferred until the export has been verified
        QVERIFY(student.waitFor([&] { return page->isTrialFinished(); }));
        QVERIFY2(summaryOf(*page).contains(QStringLiteral("A Prometheus\none page")), qPrintable(summaryOf(*page)));
        QCOMPARE(student.find<QLabel>(QStringLiteral("exportChecked"))->text(),
            "Next: install it as README.md describes. REPORT.md says what has changed.");
        QVERIFY(readFileBytes(target + QStringLiteral("/REPORT.md")).contains("A Prometheus: one page"));
        const auto* openButton = student.find(QStringLiteral("exportOpen"));
        QVERIFY(openButton && openButton->hasFocus());
        QCOMPARE(QString::fromUtf8(readFileBytes(target + QStringLiteral("/conf/rules.yml"))),
            QString::fromUtf8(
                readFileBytes(LabWindow::labs() + QStringLiteral("/../conf/high_availability/rules.yml"))));
        QVERIFY(readFileBytes(target + QStringLiteral("/README.md")).startsWith("Written by HA Lab"));

        QVERIFY(QFile::remove(target + QStringLiteral("/compose.yaml")));
        page->save(target); // asks about the missing file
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
        waitForFiles(*page);
        auto* urlField = student.find<QLineEdit>(QStringLiteral("exportNotifications"));
        const auto* errorLabel = student.find<QLabel>(QStringLiteral("exportMistake"));
        QVERIFY2(errorLabel, "the lab's webhook does not exist on real machines");
        student.click(urlField);
        student.type(QStringLiteral("pager"));
        QCOMPARE(urlField->property("state").toString(), QStringLiteral("wrong"));
        lab.pictures(QStringLiteral("export-wrong"));
        urlField->setText(QStringLiteral("https://pager.example/hook"));
        waitForFiles(*page);
        QVERIFY2(errorLabel->isVisible(), "the heartbeat still goes to the lab's webhook");
        student.find<QLineEdit>(QStringLiteral("exportHeartbeat"))->setText(QStringLiteral("https://beat.example/1"));
        QVERIFY(urlField->property("state").toString().isEmpty());
        waitForFiles(*page);
        QVERIFY2(!errorLabel->isVisible(), qPrintable(errorLabel->text()));
        QCOMPARE(valuesToFillIn(*page),
            QStringList(
                {"machine-1 has the example address 192.0.2.11.", "machine-2 has the example address 192.0.2.12."}));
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
        page->showDeployment(
            QStringLiteral("Quay"), ExportInput{deploy::readDeployment(test::composePairFiles({})).deployment});
        auto* release = student.find<QLineEdit>(QStringLiteral("exportPrometheusRelease"));
        release->setText(QStringLiteral("1.8"));
        QVERIFY(!page->settingsForm()->isValid());
        lab.pictures(QStringLiteral("export-release"));
        release->setText(QStringLiteral("3.5.1"));
        page->save(folder.path());
        const QString compose = folder.filePath(QStringLiteral("compose.yaml"));
        QVERIFY(student.waitFor([&] { return readFileBytes(compose).contains("prometheus:v3.5.1"); }));

        release->clear();
        selectFile(*page, QStringLiteral("compose.yaml"));
        QVERIFY(page->text()->text().contains(QLatin1String("prometheus:v2.53.5")));
        page->save(folder.path());
        QVERIFY(student.waitFor([&] { return student.find("writeChanges") != nullptr; }));
        QApplication::activeModalWidget()->close();
        QVERIFY(page->text()->text().contains(QLatin1String("prometheus:v3.5.1")));
    }

    void asksBeforeLosingAlerts()
    {
        LabWindow lab;
        Student student(lab.window());
        auto* page = openExportPage(lab, student);
        page->showDeployment(
            QStringLiteral("Quay"), ExportInput{deploy::readDeployment(test::chartWithMonitorsFiles()).deployment});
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
        selectFile(*page, QStringLiteral("alertmanager.yaml"));
        for (const char* part : {"harbour/quay-alertmanager", "memory: 3Gi", "--web.config.file"})
            QVERIFY2(page->text()->text().contains(QLatin1String(part)), part);
        // The Prometheus that only the lab needs is not part of the export.
        selectFile(*page, QStringLiteral("kustomization.yaml"));
        QVERIFY(page->text()->text().contains(QLatin1String("alertmanager.yaml")));
        QVERIFY(!page->text()->text().contains(QLatin1String("prometheus.yaml")));
    }

    void overviewLeadsToEachValue_data()
    {
        QTest::addColumn<QSize>("size");
        QTest::newRow("wide") << QSize(1366, 768);
        QTest::newRow("narrow") << QSize(700, 600);
    }
    void overviewLeadsToEachValue()
    {
        QFETCH(const QSize, size);
        ExportPage page;
        showBuiltPair(page, size);
        QVERIFY(page.findChild<ExportSummaryView*>()->isVisible() && !page.text()->isVisible());
        for (const auto& [part, name, text] : {std::tuple("machine-2", "exportMachine2", "10.0.0.2"),
                 {"machine-1", "exportMachine1", "10.0.0.1"}, {"The heartbeat", "exportHeartbeat", "http://b.example/"},
                 {"Notifications", "exportNotifications", "http://n.example/"}}) {
            clickButtonFor(page, part);
            auto* field = qobject_cast<QLineEdit*>(page.focusWidget());
            QVERIFY2(field && field->isVisible() && field->objectName() == QLatin1String(name), part);
            field->setText(QLatin1String(text));
            page.focusFirst();
        }
        QCOMPARE(valuesToFillIn(page).size(), 1);
        clickButtonFor(page, "app:8080");
        QCOMPARE(valuesToFillIn(page), QStringList());
        selectFile(page, QStringLiteral("README.md"));
        QVERIFY(page.text()->text().contains(u"## Install") && !page.text()->text().contains(u"app:8080"));

        const auto files = test::composePairFiles(
            {.prometheusConfig =
                    "scrape_configs:\n- {job_name: node, static_configs: [{targets: ['localhost:9100']}]}\n"});
        page.showDeployment(QStringLiteral("Quay"), ExportInput{deploy::readDeployment(files).deployment});
        page.focusFirst();
        QVERIFY(page.findChild<QCheckBox*>(QStringLiteral("exportNoSamples"))->isHidden());
        clickButtonFor(page, "localhost:9100");
        QVERIFY(page.text()->isVisible());
        QVERIFY(page.text()->textCursor().selectedText().contains(u"localhost:9100"));
    }

    void reportsOnlyLatestSettings()
    {
        const auto input = std::make_shared<const ExportInput>(
            ExportInput{deploy::readDeployment(test::composePairFiles({})).deployment});
        QStringList titles;
        ExportGenerator generator(
            [&](const auto& result) { titles << result->exported.runbook.title.c_str(); }, nullptr);
        for (const char* target : {"docker", "debian", "helm"}) {
            generator.request({input, exports::findExportTarget(target), {}}, false);
            // This starts the export, but delivers no result.
            QTimerEvent timeout(generator.findChild<QTimer*>()->timerId());
            QCoreApplication::sendEvent(generator.findChild<QTimer*>(), &timeout);
        }
        QVERIFY(titles.isEmpty());
        QVERIFY(test::waitFor([&] { return !generator.isBusy(); }));
        QCOMPARE(titles.size(), 1);
        QVERIFY2(titles.front().endsWith(u"for helm"), qPrintable(titles.front()));
    }

    void savesWhatWasJustTypedAndRemembersFolder()
    {
        const QTemporaryDir parent;
        const QString folder = parent.filePath(QStringLiteral("pair"));
        {
            ExportPage page;
            showBuiltPair(page);
            QVERIFY(test::waitFor([&] { return page.isTrialFinished(); }));
            auto* field = page.findChild<QLineEdit*>(QStringLiteral("exportHeartbeat"));
            QTest::keyClicks(field, QStringLiteral("http://beat"));
            QVERIFY(!page.isUpToDate() && !page.isTrialFinished());
            page.save(parent.filePath(QStringLiteral("cancelled")));
            QTest::keyClicks(field, QStringLiteral(".example/"));
            auto* message = page.findChild<QMessageBox*>();
            QVERIFY(message && message->text().contains(u"not saved"));
            message->close();
            page.save(folder);
            QVERIFY(test::waitFor([&] { return QFile::exists(folder + QStringLiteral("/README.md")); }));
            QVERIFY(readFileBytes(folder + QStringLiteral("/conf/alertmanager.yml")).contains("//beat.example/"));
            QCOMPARE(QDir(parent.path()).entryList(QDir::Dirs | QDir::NoDotAndDotDot), QStringList{"pair"});
            QVERIFY(page.findChild<WrapLabel*>(QStringLiteral("exportFolder"))->text().contains(u"pair. "));
        }
        ExportPage next;
        showBuiltPair(next);
        next.chooseFolder();
        const auto* dialog = next.findChild<QFileDialog*>();
        QVERIFY(dialog);
        QCOMPARE(dialog->selectedFiles(), QStringList{folder});
    }

    void capturesScreenshots_data()
    {
        QTest::addColumn<QSize>("size");
        QTest::addColumn<double>("text");
        test::addSampledRow("large", QSize(1440, 900), 1.0);
        test::addSampledRow("small", QSize(1024, 640), 1.0);
        test::addSampledRow("large-200", QSize(1440, 900), 2.0);
    }

    void capturesScreenshots()
    {
        QFETCH(QSize, size);
        QFETCH(double, text);
        Theme::instance().setTextScale(text);
        LabWindow lab(size);
        Student student(lab.window());
        auto* page = openExportPage(lab, student);
        selectFile(*page, QStringLiteral("conf/prometheus.yml"));
        QVERIFY(student.waitFor([&] { return page->isTrialFinished(); }));
        const auto name = QStringLiteral("export-") + QString::fromLatin1(QTest::currentDataTag());
        lab.pictures(name);
        for (const auto* part : {"tab:overview", "tab:questions", "tab:file"}) {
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
        waitForFiles(*lab.window().labExport().page());
        return lab.window().labExport().page();
    }
};

HALAB_TEST(ExportTest, "export")
#include "export_test.moc"
