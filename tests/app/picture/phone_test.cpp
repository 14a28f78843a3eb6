// Tests small screens (a phone in portrait and landscape, and a zoomed browser): a pause is indicated on every tab, and
// the title and the editor's buttons stay visible.

#include "app/interface/clipped.h"
#include "app/lab_window.h"
#include "common/language.h"
#include "gui/inspector/configuration/configuration_page.h"
#include "gui/inspector/configuration/file_editor.h"
#include "gui/kit/platform/dialog_geometry.h"
#include "gui/kit/widgets/message.h"
#include "gui/kit/widgets/text/elided_label.h"
#include "gui/learn/course/search_field.h"
#include "gui/shell/home_page.h"
#include "gui/teach/classroom/student/join_dialog.h"
#include "gui/workspace/panes/lab_panes.h"
#include "support/registry.h"

#include <QDialog>
#include <QDialogButtonBox>
#include <QMessageBox>
#include <QScrollArea>

using namespace halab;
using namespace halab::app;
using test::LabWindow;
using test::Student;

class PhoneTest : public QObject {
    Q_OBJECT

    static bool isFullyVisible(const QWidget* widget)
    {
        return widget && widget->visibleRegion().boundingRect() == widget->rect();
    }

    void createWindow(const QSize& size, const QString& language, bool hasDetails)
    {
        applyLanguage(language);
        QSettings().setValue(QStringLiteral("details"), hasDetails);
        m_lab = std::make_unique<LabWindow>();
        m_student = std::make_unique<Student>(m_lab->window());
        m_lab->window().setMinimumSize(1, 1);
        m_lab->window().resize(size);
    }

    void openLabForCurrentRow(const char* lab)
    {
        QFETCH(QSize, size);
        QFETCH(QString, language);
        QFETCH(bool, hasDetails);
        createWindow(size, language, hasDetails);
        m_lab->open(QString::fromLatin1(lab));
    }

    void takeScreenshot(const QString& name)
    {
        m_lab->picture(QStringLiteral("phone-%1-%2").arg(QTest::currentDataTag(), name));
    }

    bool titleFits() const
    {
        const auto* title = m_lab->page().header()->title();
        return title->width() >= title->fontMetrics().horizontalAdvance(title->text());
    }

    /// Returns the visible Resume button, or nullptr. Prefers the button in the pause bar to the button in the topology
    /// view.
    QWidget* resumeButton() const
    {
        auto* topologyButton = m_student->find(QStringLiteral("goOn"));
        auto* barButton = m_student->find(QStringLiteral("pauseGoOn"));
        return barButton ? barButton : topologyButton;
    }

    /// Verifies that the Resume button and a message containing `expectedText` are visible on every tab and inspector
    /// page.
    void verifyPauseShownEverywhere(const QString& expectedText)
    {
        const auto verifyShown = [&](const QString& tabName) {
            QVERIFY2(m_student->waitFor([&] { return isFullyVisible(resumeButton()); }), qPrintable(tabName));
            auto* sentence = m_student->find(QStringLiteral("pauseSentence"));
            const auto* messageWidget = sentence ? sentence : m_student->find(QStringLiteral("captionStrip"));
            QVERIFY2(messageWidget->accessibleName().contains(expectedText),
                qPrintable(tabName + messageWidget->accessibleName()));
            QVERIFY2(m_student->waitFor([&] { return isFullyVisible(messageWidget); }), qPrintable(tabName));
        };
        auto& page = m_lab->page();
        for (const auto& id : {"picture", "guide", "sequence", "events", "story", "node"}) {
            auto* tab = page.panes()->tabs()->button(QString::fromLatin1(id));
            if (tab && page.panes()->tabs()->isVisible())
                tab->click();
            verifyShown(QString::fromLatin1(id));
        }
        page.panes()->showPage(QStringLiteral("node"));
        for (auto* tab : page.inspector()->tabs()->findChildren<QToolButton*>(QRegularExpression("^tab:"))) {
            tab->click();
            verifyShown(tab->objectName());
        }
    }

    static void addShortWindowRows()
    {
        QTest::addColumn<QSize>("size");
        QTest::addColumn<QString>("language");
        QTest::addColumn<bool>("hasDetails");
        QTest::newRow("turned") << QSize(844, 390) << "de" << false;
        QTest::newRow("zoomed-details") << QSize(960, 520) << "fr" << true;
    }

private Q_SLOTS:
    void initTestCase()
    {
        LabWindow::useOwnSettings();
        QSettings().setValue(QStringLiteral("labPauses"), true);
    }
    void cleanup()
    {
        m_student.reset();
        m_lab.reset();
        applyLanguage(QStringLiteral("en"));
    }

    void showsPauseOnEveryTab_data()
    {
        addShortWindowRows();
        QTest::newRow("upright") << QSize(390, 844) << "fr" << false;
        QTest::newRow("upright-details") << QSize(390, 844) << "de" << true;
    }
    void showsPauseOnEveryTab()
    {
        openLabForCurrentRow("silence-sync");
        auto& page = m_lab->page();
        auto& controller = m_lab->window().controller();
        page.select(QStringLiteral("alertmanager-2"));
        page.showPage(QStringLiteral("node"));
        page.inspector()->tabs()->setCurrent(QStringLiteral("silences"));
        QVERIFY(m_student->waitFor([&] { return m_student->find(QStringLiteral("newSilence")) != nullptr; }));
        m_student->click(m_student->find(QStringLiteral("newSilence")));
        auto* dialog = m_student->find<QDialog>(QStringLiteral("silenceDialog"));
        QVERIFY(dialog);
        QTest::keyClick(dialog, Qt::Key_Return);
        QVERIFY2(m_student->waitFor([&] { return controller.pauseReason().byLab; }), m_student->story());
        m_student->comeBack();
        takeScreenshot(QStringLiteral("paused"));
        QVERIFY(titleFits());
        const auto reasonText = QString::fromStdString(controller.pauseReason().text);
        verifyPauseShownEverywhere(reasonText.left(12));
        m_student->click(resumeButton());
        QVERIFY(!controller.isPaused() && !resumeButton());

        controller.runUntil(lab::RunUntil::NextEvent);
        QVERIFY2(m_student->waitFor([&] { return !controller.pauseReason().text.empty(); }), m_student->story());
        verifyPauseShownEverywhere(QString::fromStdString(controller.pauseReason().text).left(12));
    }

    void reloadButtonStaysVisibleWithError_data() { addShortWindowRows(); }
    void reloadButtonStaysVisibleWithError()
    {
        openLabForCurrentRow("one-label-too-many");
        auto& page = m_lab->page();
        page.showLine(QStringLiteral("prometheus-1"), QStringLiteral("/etc/prometheus/prometheus.yml"), 1);
        auto* configuration = page.inspector()->configurationPage();
        auto* editor = configuration->editor();
        QVERIFY(m_student->waitFor([&] { return editor->text().contains(u"alerting:"); }));
        editor->replaceText(
            editor->text().replace(QStringLiteral("alerting:\n"), QStringLiteral("alerting:\n  alert_rel\n")));
        QVERIFY(m_student->waitFor([&] { return !editor->findings().isEmpty(); }));
        m_student->click(m_student->find(QStringLiteral("configurationReload")));
        const auto* state = m_student->find(QStringLiteral("configurationState"));
        QVERIFY(m_student->waitFor([&] { return state->property("role") == "error"; }));
        takeScreenshot(QStringLiteral("refused"));
        QVERIFY(isFullyVisible(m_student->find(QStringLiteral("configurationReload"))));
        QVERIFY2(editor->viewport()->height() >= 5 * editor->fontMetrics().height(), "fewer than five lines");
        QCOMPARE(test::findClippedWidgets(m_lab->window()), QStringList());
    }

    /// Checks that the phone layout shows both a manual pause and the pause between two steps. Also checks that the
    /// message for a rejected command is visible.
    void showsManualAndBetweenStepPauses()
    {
        createWindow({390, 844}, QStringLiteral("en"), false);
        m_lab->open(QStringLiteral("lose-one-prometheus"));
        auto& controller = m_lab->window().controller();
        controller.setPaused(true);
        m_lab->page().select(QStringLiteral("prometheus-1"));
        verifyPauseShownEverywhere(QStringLiteral("The lab is paused."));
        Q_EMIT controller.refused(QStringLiteral("No."));
        QVERIFY(m_student->waitFor([&] { return isFullyVisible(m_student->find(QStringLiteral("message"))); }));
        m_student->click(resumeButton());
        QVERIFY(!controller.isPaused());
        m_lab->page().panes()->showPage(QStringLiteral("guide"));
        m_student->click(m_student->find(QStringLiteral("answer")));
        QVERIFY2(m_student->waitFor([&] { return controller.waitsBeforeStep(); }), m_student->story());
        QVERIFY(!resumeButton());
        m_lab->page().panes()->showPage(QStringLiteral("picture"));
        takeScreenshot(QStringLiteral("waits"));
        m_student->click(resumeButton());
        QVERIFY(m_student->find(QStringLiteral("nextStep")) && controller.waitsBeforeStep());
    }

    void offersGuideAfterLastStep()
    {
        createWindow({390, 844}, QStringLiteral("en"), false);
        m_lab->open(QStringLiteral("silence-sync"));
        m_lab->window().controller().setLabPauses(false);
        QVERIFY2(m_student->getsSolvedUpTo(QStringLiteral("verify")), m_student->story());
        auto* panes = m_lab->page().panes();
        panes->showPage(QStringLiteral("picture"));
        m_lab->window().controller().solveStep();
        QVERIFY2(m_student->hurryUntil([&] { return m_student->snapshot()->guide.finished; }), m_student->story());
        QVERIFY(!panes->showsGuide() && resumeButton());
        takeScreenshot(QStringLiteral("finished"));
        m_student->click(resumeButton());
        QVERIFY(panes->showsGuide() && !resumeButton());
        panes->showPage(QStringLiteral("picture"));
        QVERIFY(!resumeButton());
    }

    void startPageIsNotClipped()
    {
        for (const char* language : {"de", "fr"}) {
            cleanup();
            LabProgress{.score = 10, .finished = false, .step = "Predict"}.save("lose-one-prometheus");
            createWindow({390, 844}, QString::fromLatin1(language), false);
            const auto* area = m_lab->window().findChild<HomePage*>()->findChild<QScrollArea*>();
            QTRY_COMPARE(area->widget()->width(), area->viewport()->width());
            QVERIFY(!m_lab->window().findChild<HomePage*>()->findChild<SearchField*>()->showsShortcut());
            takeScreenshot(QStringLiteral("home-") + language);
            QCOMPARE(test::findClippedWidgets(m_lab->window()), QStringList());
        }
    }

    void dialogFitsAvailableSpace()
    {
        JoinDialog dialog({});
        hideDuplicateTitle(dialog);
        dialog.show();
        for (const auto* label : dialog.findChildren<QLabel*>())
            QVERIFY(label->isHidden() || label->text() != dialog.windowTitle());
        fitDialogInto(dialog, {4, 40, 382, 800});
        const int before = dialog.height();
        dialog.accept(); // adds a validation message
        fitDialogInto(dialog, {4, 40, 382, 800});
        QVERIFY(dialog.height() > before);
        const auto* buttons = dialog.findChild<QDialogButtonBox*>();
        for (const QRect available : {QRect(4, 40, 382, 800), QRect(4, 40, 836, 120), QRect(4, 40, 382, 800)}) {
            fitDialogInto(dialog, available);
            QVERIFY(available.contains(dialog.geometry()));
            QTRY_COMPARE(isFullyVisible(buttons), available.height() > 120);
            QVERIFY(isFullyVisible(buttons) || test::isInScrollArea(buttons));
        }
        const auto longLabel = QStringLiteral("A way with many words");
        askToChoose(&dialog, longLabel, {}, {{"a", longLabel, [] {}}, {"b", longLabel, [] {}}}, longLabel);
        auto* question = dialog.findChild<QMessageBox*>();
        fitDialogInto(*question, {0, 0, 382, 800});
        QTRY_VERIFY(question->width() <= 382);
    }

    /// The last step of the first exercise must wait for the student. It must still be open after 30 s of lab time
    /// without any action.
    void lastStepDoesNotPassByItself()
    {
        createWindow({390, 844}, QStringLiteral("en"), false);
        m_lab->open(QStringLiteral("silence-sync"));
        m_lab->window().controller().setLabPauses(false);
        QVERIFY2(m_student->getsSolvedUpTo(QStringLiteral("verify")), m_student->story());
        const auto later = m_student->snapshot()->now + std::chrono::seconds{30};
        QVERIFY(m_student->hurryUntil([&] { return m_student->snapshot()->now > later; }));
        QCOMPARE(m_student->step(), QStringLiteral("verify"));
    }

private:
    std::unique_ptr<LabWindow> m_lab;
    std::unique_ptr<Student> m_student;
};

HALAB_TEST(PhoneTest, "phone")
#include "phone_test.moc"
