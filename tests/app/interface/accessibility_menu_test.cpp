// Tests the accessibility features: strong contrast, large targets, screen reader announcements and the F1 help.

#include "app/lab_window.h"
#include "app/sample_snapshot.h"
#include "gui/kit/widgets/controls/number_field.h"
#include "gui/views/accessibility/announcement_builder.h"
#include "gui/views/accessibility/announcer.h"
#include "gui/views/accessibility/context_help.h"
#include "host/vocabulary.h"
#include "support/registry.h"

#include <QAbstractButton>
#include <QDialog>
#include <QPlainTextEdit>

using namespace halab;
using namespace halab::app;
using test::LabWindow;
using test::Student;

namespace accessibility_menu_test {

Event makeEvent(std::string_view kind, const char* node, Fields fields = {})
{
    Event event;
    event.id = 1;
    event.node = node;
    event.kind = kind;
    event.fields = std::move(fields);
    return event;
}

lab::Snapshot makeSnapshotAtStep(int step)
{
    lab::Snapshot snapshot;
    snapshot.guide.title = "A silence travels";
    snapshot.guide.ready = true;
    snapshot.guide.currentStep = step;
    for (const char* id : {"one", "two"}) {
        lab::StepView view;
        view.id = id;
        view.title = std::string("Step ") + id;
        view.text = "Open **alertmanager-2**.";
        lab::CheckView check;
        check.id = "c";
        check.title = "The silence is there";
        view.checks.push_back(check);
        snapshot.guide.steps.push_back(view);
    }
    return snapshot;
}

} // namespace accessibility_menu_test

using namespace accessibility_menu_test;

class AccessibilityMenuTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { LabWindow::useOwnSettings(); }
    void cleanup()
    {
        Theme::instance().setAccessibility({});
        Theme::instance().apply(Theme::Mode::Light);
        QSettings().clear();
    }

    void strongContrastMeetsWcagAaa_data()
    {
        QTest::addColumn<int>("mode");
        QTest::newRow("light") << int(Theme::Mode::Light);
        QTest::newRow("dark") << int(Theme::Mode::Dark);
    }
    void strongContrastMeetsWcagAaa()
    {
        QFETCH(int, mode);
        auto& theme = Theme::instance();
        theme.apply(Theme::Mode(mode));
        theme.setAccessibility({.strongContrast = true});
        const auto& colors = theme.colors();
        constexpr double minContrast = 7; // level AAA of WCAG 2
        for (const auto& background : {colors.window, colors.panel, colors.canvas, colors.accentSoft})
            for (const auto& foreground : {colors.text, colors.muted, colors.accentText, colors.alert, colors.gossip,
                     colors.notification, colors.ok, colors.pending, colors.scrape})
                QVERIFY2(Theme::contrast(foreground, background) >= minContrast,
                    qPrintable(foreground.name() + QStringLiteral(" on ") + background.name()));
        QVERIFY(Theme::contrast(colors.onAccent, colors.accent) >= minContrast);
        QVERIFY(Theme::contrast(colors.hairline, colors.panel) >= minContrast);
    }

    void buttonsAreLargeEnough()
    {
        LabWindow lab({1440, 900});
        Student student(lab.window());
        Theme::instance().setAccessibility({.largeTargets = true});
        lab.picture(QStringLiteral("accessibility-large-home"));
        verifyButtonHeights(lab.window());
        lab.open(QStringLiteral("lose-one-prometheus"));
        QVERIFY2(student.reaches(QStringLiteral("predict")), student.story());
        student.clickNode(QStringLiteral("alertmanager-1"));
        lab.picture(QStringLiteral("accessibility-large-lab"));
        verifyButtonHeights(lab.window());
        Theme::instance().setAccessibility({.strongContrast = true});
        lab.pictures(QStringLiteral("accessibility-contrast-lab"));
    }

    void announcesEventsAccordingToVerbosity_data()
    {
        QTest::addColumn<int>("verbosity");
        QTest::addColumn<int>("sentences");
        QTest::newRow("the steps alone") << int(AnnouncementVerbosity::Steps) << 0;
        QTest::newRow("the main events") << int(AnnouncementVerbosity::MainEvents) << 2;
        QTest::newRow("every message, but no scrape") << int(AnnouncementVerbosity::Everything) << 3;
    }
    void announcesEventsAccordingToVerbosity()
    {
        QFETCH(int, verbosity);
        QFETCH(int, sentences);
        const AnnouncementBuilder announcements{AnnouncementVerbosity(verbosity)};
        const std::vector<Event> events{makeEvent(kind::nodeStopped, "prometheus-1"),
            makeEvent(kind::silenceCreated, "alertmanager-2"),
            makeEvent(kind::gossipSend, "alertmanager-2", {{"message", "silence"}, {"to", "alertmanager-1"}}),
            makeEvent(kind::scrapeOk, "prometheus-1", {{"to", "app:8080"}})};
        QCOMPARE(announcements.announcementsFor(events).size(), sentences);
    }

    void announcesEachStepChangeOnce()
    {
        AnnouncementBuilder announcements;
        auto snapshot = makeSnapshotAtStep(0);
        QCOMPARE(announcements.announcementsFor(snapshot), QStringList{QStringLiteral("Step 1 of 2: Step one")});
        QCOMPARE(announcements.announcementsFor(snapshot), QStringList());
        auto& first = snapshot.guide.steps[0];
        first.checks[0].verdict = lab::ExerciseVerdict::Fail;
        first.checks[0].text = "Not there.";
        QCOMPARE(announcements.announcementsFor(snapshot), QStringList{QStringLiteral("Not yet: Not there.")});
        first.checks[0].verdict = lab::ExerciseVerdict::Pass;
        first.checks[0].text = "There it is.";
        first.state = lab::StepState::Passed;
        snapshot.guide.currentStep = 1;
        QCOMPARE(announcements.announcementsFor(snapshot),
            (QStringList{QStringLiteral("Yes: There it is."), QStringLiteral("Step 2 of 2: Step two")}));
        snapshot.guide.finished = true;
        snapshot.guide.currentStep = -1;
        snapshot.guide.score = 90;
        QCOMPARE(announcements.announcementsFor(snapshot), QStringList{QStringLiteral("Finished: 90 of 100 points.")});
    }

    /// The context help must describe the page being shown. Tested on the start page, the cluster page and a running
    /// exercise.
    void contextHelpDescribesCurrentPage()
    {
        LabWindow lab;
        Student student(lab.window());
        QVERIFY(contextHelpText(student, {}).contains(QStringLiteral("exercises")));
        lab.window().labOpener().showClusterPage();
        QVERIFY(contextHelpText(student, {}).contains(QStringLiteral("your own cluster")));
        lab.open(QStringLiteral("silence-sync"));
        QVERIFY2(student.reaches(QStringLiteral("create")), student.story());
        const auto text = contextHelpText(student, QStringLiteral("accessibility-where"));
        for (const char* expected :
            {"step 1 of 4", "alertmanager-2: ready", "on alertmanager-2, then Create", "WHAT HAPPENS NOW", "F9"})
            QVERIFY2(text.contains(QLatin1String(expected)), qPrintable(text));
    }

private:
    static void verifyButtonHeights(QWidget& root)
    {
        constexpr int minHeight = 44;
        test::waitForStableLayout();
        for (const auto* button : root.findChildren<QAbstractButton*>()) {
            if (button->objectName().startsWith(QStringLiteral("qt_")) || !button->isVisible() || !button->isEnabled())
                continue;
            // the field's border counts as part of the button
            const bool isInField = qobject_cast<const NumberField*>(button->parentWidget());
            QVERIFY2((isInField ? button->parentWidget() : button)->height() >= minHeight,
                qPrintable(QStringLiteral("%1 %2 is %3 high")
                               .arg(button->objectName(), button->text())
                               .arg(button->height())));
        }
    }

    /// Presses F1 and returns the dialog's text, or an empty string if no dialog opens. Saves a screenshot unless
    /// `screenshotName` is empty.
    QString contextHelpText(Student& student, const QString& screenshotName)
    {
        student.key(Qt::Key_F1);
        auto* dialog = student.window().findChild<QDialog*>(QStringLiteral("here"));
        if (!dialog)
            return {};
        if (!screenshotName.isEmpty())
            test::saveScreenshot(*dialog, screenshotName);
        auto text = dialog->findChild<QPlainTextEdit*>()->toPlainText();
        dialog->close();
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
        return text;
    }
};

HALAB_TEST(AccessibilityMenuTest, "accessibility_menu")
#include "accessibility_menu_test.moc"
