// Tests an incident in the window: what is closed, the pages with real evidence, and the debrief.

#include "app/incident_answers.h"
#include "app/lab_window.h"
#include "gui/inspector/pages/log_page.h"
#include "gui/inspector/pages/metrics_page.h"
#include "gui/inspector/panel/inspector_panel.h"
#include "gui/kit/widgets/tab_strip.h"
#include "gui/learn/course/course_progress.h"
#include "gui/learn/guide/pager_card.h"
#include "gui/shell/clusters/lab_drill.h"
#include "gui/shell/clusters/lab_export.h"
#include "gui/views/events/event_model.h"
#include "gui/views/events/events_panel.h"
#include "gui/workspace/panes/bottom_pane.h"
#include "support/incidents.h"
#include "support/registry.h"

#include <QMenu>
#include <QSignalSpy>

class OnCallWindowTest : public QObject {
    Q_OBJECT

    using LabWindow = halab::test::LabWindow;

    static bool waitFor(const std::function<bool()>& condition)
    {
        return QTest::qWaitFor(condition, halab::test::waitTimeoutMs);
    }

    static bool isReady(LabWindow& lab) { return lab.page().snapshot() && lab.page().snapshot()->guide.ready; }

    static QString idsOf(const QList<halab::app::TabStrip::Tab>& tabs)
    {
        QStringList ids;
        for (const auto& tab : tabs)
            ids << tab.id;
        return ids.join(u' ');
    }

    /// Opens a page of the inspector, filters it, and waits until its whole text matches `pattern`.
    template <class Page>
    static bool showsFiltered(LabWindow& lab, const QString& id, const QString& filter, const QString& pattern)
    {
        lab.page().inspector()->tabs()->setCurrent(id);
        const QWidget* page = lab.page().inspector()->findChild<Page*>();
        page->findChild<QLineEdit*>()->setText(filter);
        const QRegularExpression expected(QRegularExpression::anchoredPattern(pattern));
        return waitFor([&] { return page->findChild<QPlainTextEdit*>()->toPlainText().contains(expected); });
    }

private Q_SLOTS:
    static void init() { LabWindow::useOwnSettings(); }

    static void showsOnlyRealEvidenceUntilTheDebrief()
    {
        LabWindow lab({1366, 768});
        auto& controller = lab.window().controller();
        lab.window().labOpener().open("on-call", {.seed = halab::test::incidentWith("gossip-blocked")});
        QVERIFY(waitFor([&] { return isReady(lab); }));
        lab.page().select("alertmanager-1");
        QCOMPARE(idsOf(lab.page().bottomPane()->visibleTabs()), "node");
        QCOMPARE(idsOf(lab.page().inspector()->tabs()->tabs()), "alerts silences cluster config metrics log");
        for (const auto& event : lab.page().events()->model()->events())
            QVERIFY2(!QString::fromStdString(event.kind)
                          .contains(QRegularExpression("^(link|member|gossip|alert|notif|group)")),
                event.kind.c_str());
        const QSignalSpy refusals(&controller, &halab::app::LabController::refused);
        lab.window().drill().show();
        lab.window().labExport().show();
        QCOMPARE(refusals.size(), 2);

        QVERIFY(showsFiltered<halab::app::MetricsPage>(
            lab, "metrics", "cluster_members", "alertmanager_cluster_members 1"));
        QVERIFY(showsFiltered<halab::app::LogPage>(lab, "log", "nonsense", "No line matches the filter."));
        QVERIFY(showsFiltered<halab::app::LogPage>(lab, "log", "SETTLED !not !debug", ".*gossip settled.*"));
        lab.pictures("on-call");

        controller.perform({.fault = "heal", .node = "alertmanager-1", .otherNode = "alertmanager-2"});
        lab.page().findChild<QPushButton*>("incidentPlay")->click();
        const auto* pager = lab.page().findChild<halab::app::PagerCard*>("incidentPager");
        QVERIFY(pager->accessibleDescription().contains("2 pages"));
        const QSignalSpy ringing(pager->findChild<QVariantAnimation*>(), &QVariantAnimation::stateChanged);
        halab::test::Student student(lab.window());
        QVERIFY(student.hurryUntil([&] { return pager->accessibleDescription().contains("1 page"); }));
        QVERIFY(!ringing.isEmpty());
        lab.picture("on-call-ringing");
        QVERIFY(
            student.hurryUntil([&] { return lab.page().findChild<QAbstractButton*>("choice:network") != nullptr; }));
        lab.pictures("on-call-question");
        lab.page().findChild<QAbstractButton*>("choice:network")->click();
        QVERIFY(!halab::test::selectEvidence(lab.page(), "nonsense")->isEnabled());
        auto* choose = halab::test::selectEvidence(lab.page(), "cluster_members");
        lab.pictures("on-call-evidence");
        choose->click();
        QVERIFY(waitFor([&] { return lab.page().findChild<QWidget*>("takeawayCard") != nullptr; }));
        QVERIFY(lab.page().findChild<QLabel*>("incidentHeading")->text().startsWith("Solved"));
        QStringList card;
        for (const auto* label : lab.page().findChild<QWidget*>("takeawayCard")->findChildren<QLabel*>())
            card << label->text();
        QVERIFY2(card.join(u'|').contains(QRegularExpression("Before: 2 pages.*repair: 1 page.*restored the link")),
            qPrintable(card.join(u'|')));
        QCOMPARE(lab.page().findChild<QWidget*>("incidentNext")->property("kind"), "primary");
        QCOMPARE(lab.page().findChild<QWidget*>("finishNext")->property("kind"), "link");
        lab.pictures("on-call-debrief");
        lab.page().findChild<QPushButton*>("incidentBoardButton")->click();
        QVERIFY(lab.page().findChild<QWidget*>("incidentTile:3")->accessibleDescription().contains("Gossip blocked"));
        lab.pictures("on-call-solved-board");
        lab.page().findChild<QPushButton*>("incidentReplay")->click();
        QVERIFY(waitFor([&] { return lab.page().findChild<QPushButton*>("variationPlay") != nullptr; }));
        QCOMPARE(lab.window().labOpener().nextExercise().value_or(halab::app::LabInfo()).id, "split-brain");

        const auto file = toJson(halab::app::loadCourseProgress());
        QSettings().clear();
        halab::app::LabProgress{.score = 100, .finished = true, .step = {}, .solvedCauses = {{"other", 2}}}.save(
            "on-call");
        importCourseProgress(halab::app::parseCourseProgress(file).value());
        QCOMPARE(halab::app::LabProgress::load("on-call").solvedCauses,
            (QMap<QString, int>{{"gossip-blocked", 0}, {"other", 2}}));
        QCOMPARE(halab::app::LabProgress::load("on-call").causeSeconds.keys(), QStringList{"gossip-blocked"});
    }

    static void startsOverWithTheSameIncidentAndDrawsAnother()
    {
        LabWindow lab({800, 560});
        const auto shownCause = [&] {
            return waitFor([&] { return isReady(lab); })
                ? halab::lab::selectCause(halab::test::onCallCauses(), lab.page().snapshot()->seed).id
                : "";
        };
        lab.window().findChild<QPushButton*>("takeIncident")->click();
        lab.pictures("on-call-board");
        lab.window().findChild<QAbstractButton*>("incidentTile:1")->click();
        const auto first = shownCause();
        QVERIFY(lab.page().snapshot()->guide.steps.front().text.starts_with("**The silent sale.**"));
        lab.pictures("on-call-small");
        lab.page().restart();
        QCOMPARE(shownCause(), first);
        lab.page().findChild<QWidget*>("anotherIncident")->findChild<QMenu*>()->actions().first()->trigger();
        const auto second = shownCause();
        QVERIFY(!second.empty() && second != first);
    }
};

HALAB_TEST(OnCallWindowTest, "on_call")
#include "on_call_test.moc"
