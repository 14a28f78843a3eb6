// Tests the drill page: starting a drill, replaying a finding, and applying and undoing its fix.

#include "app/interface/clipped.h"
#include "app/lab_window.h"
#include "app/user_config_folder.h"
#include "drill/failure_effects.h"
#include "gui/kit/widgets/text/elided_label.h"
#include "gui/operate/cluster/cluster_start.h"
#include "gui/operate/drill/drill_details_view.h"
#include "gui/operate/drill/drill_page.h"
#include "gui/operate/drill/drill_table.h"
#include "gui/shell/clusters/lab_drill.h"
#include "gui/workspace/panes/rewind_controller.h"
#include "gui/workspace/recordings/recording_page.h"
#include "support/drilled_pair.h"
#include "support/registry.h"

#include <QPushButton>

using namespace halab;
using namespace halab::app;
using test::LabWindow;
using test::Student;

class DrillPageTest : public QObject {
    Q_OBJECT

    DrillPage& page() { return *m_lab->window().drill().page(); }
    const drill::DrillReport& report() { return page().lastUpdate().result.report; }
    bool isDrillPageShown() { return m_lab->window().pages().currentWidget() == &page(); }
    bool waitForDrillEnd()
    {
        return m_student->waitFor([&] { return isDrillPageShown() && page().lastUpdate().isFinished; });
    }
    QWidget* find(const char* name) { return m_student->find(QString::fromLatin1(name)); }
    QString storyText() { return page().findChild<DrillDetailsView*>()->accessibleDescription(); }

    bool hasAvoidableAlertLoss()
    {
        return std::ranges::any_of(report().findings, [](const auto& finding) {
            return finding.promise == drill::DrillPromise::Notified && !finding.isUnavoidable();
        });
    }

    /// Returns true if any current file of prometheus-1 mentions alertmanager-2.
    bool sendsToBothAlertmanagers()
    {
        std::optional<bool> listsSecond;
        m_lab->window().controller().settings(
            QStringLiteral("prometheus-1"), this, [&](const lab::NodeSettings& settings) {
                listsSecond = std::ranges::any_of(
                    settings.files, [](const auto& file) { return file.text.contains("alertmanager-2"); });
            });
        return m_student->waitFor([&] { return listsSecond.has_value(); }) && *listsSecond;
    }

    void openSampleCluster()
    {
        for (const auto& [name, text] : test::flawedPairFiles())
            m_files.write(QString::fromStdString(name), QByteArray::fromStdString(text));
        const auto start = clusterFromFiles({m_files.path()});
        QVERIFY(start);
        m_lab->window().labOpener().openCluster(*start);
        QVERIFY(m_student->waitFor([&] { return m_student->snapshot() != nullptr; }));
    }

    void captureAndCheckLayout(const QString& name)
    {
        m_lab->picture(QStringLiteral("drill-") + name);
        QCOMPARE(test::findClippedWidgets(page()), QStringList());
    }

    test::UserConfigFolder m_files;
    std::unique_ptr<LabWindow> m_lab;
    std::unique_ptr<Student> m_student;

private Q_SLOTS:
    void initTestCase() { LabWindow::useOwnSettings(); }
    void init()
    {
        m_lab = std::make_unique<LabWindow>(QSize(1366, 768));
        m_student = std::make_unique<Student>(m_lab->window());
        page().setOptions({.kinds = {drill::DrillFailure::Kind::Kill},
            .targetNames = {"prometheus-1", "alertmanager-1"},
            .isBrief = true});
    }
    void cleanup()
    {
        m_student.reset();
        m_lab.reset();
    }

    void replaysAndFixesFinding()
    {
        openSampleCluster();
        m_lab->picture(QStringLiteral("drill-button"));
        m_student->click(find("tryMore"));
        QVERIFY(waitForDrillEnd() && hasAvoidableAlertLoss());
        QVERIFY(m_lab->window().controller().isPaused());
        QVERIFY2(storyText().contains(QStringLiteral("conf/prometheus.yml, line 6")), qPrintable(storyText()));
        const auto cell = page().findChild<DrillTable*>()->currentIndex().data(Qt::AccessibleTextRole).toString();
        QVERIFY2(cell.startsWith(QStringLiteral("alertmanager-1 is killed. Notified: broken")), qPrintable(cell));
        m_lab->pictures(QStringLiteral("drill-finding"));
        QCOMPARE(test::findClippedWidgets(page()), QStringList());

        QVERIFY(find("drillDeliveries"));
        page().findChild<TabStrip*>()->setCurrent(drill_part::alerts);
        QVERIFY2(storyText().contains(QStringLiteral("pager after")), qPrintable(storyText()));
        captureAndCheckLayout(QStringLiteral("alerts"));
        page().findChild<TabStrip*>()->setCurrent(drill_part::finding);

        // A look at the cluster keeps the result.
        const auto scenario = page().lastUpdate().scenario;
        m_student->key(Qt::Key_Escape);
        m_student->click(find("tryMore"));
        QVERIFY(waitForDrillEnd() && page().lastUpdate().scenario == scenario);

        m_student->click(find("drillWatch"));
        QVERIFY(m_student->waitFor([&] { return !isDrillPageShown(); }));
        const auto& playhead = m_lab->window().runFiles().page()->panes()->rewind()->playhead();
        const auto& harm =
            *std::ranges::find(report().findings.front().story, true, &drill::DrillStoryLine::isViolation);
        QCOMPARE(
            playhead.moment() - playhead.labStart(), report().findings.front().storyStart + harm.at + harm.remainder);
        test::waitForStableLayout();
        const auto moments = m_lab->window().findChildren<QWidget*>(QStringLiteral("storyMoment"));
        QCOMPARE(std::size_t(moments.size()), report().findings.front().story.size());
        m_student->click(moments[1]);
        QVERIFY(playhead.moment() - playhead.labStart() > report().findings.front().storyStart);
        // At the end of its story, the picture has only the finding's alert, no page, and the missing link.
        m_student->click(moments.last());
        const auto* topology = m_lab->window().runFiles().page()->panes()->topology();
        QVERIFY(m_student->waitFor([&] { return topology->snapshot()->now == playhead.moment(); }));
        m_lab->pictures(QStringLiteral("drill-watched"));
        QCOMPARE(topology->state().tokens.at("prometheus-1").size(), std::size_t{1});
        QCOMPARE(topology->state().findCard("webhook")->phone->receivedCount, 0);
        QCOMPARE(topology->plan().cardOf("webhook")->shownName(), "pager");
        QCOMPARE(topology->plan().cardOf("alertmanager-2")->silencesActive, 0);
        QVERIFY(find("findingCause") && !topology->linkLabels().empty());
        m_student->click(moments.first());
        const Time start = playhead.moment();
        m_student->click(find("playRecording"));
        QVERIFY(m_student->waitFor([&] { return playhead.moment() > start; }));
        m_student->key(Qt::Key_Escape);
        QVERIFY(isDrillPageShown() && hasAvoidableAlertLoss() && !sendsToBothAlertmanagers());

        m_student->click(find("drillFix"));
        QVERIFY(waitForDrillEnd() && !hasAvoidableAlertLoss() && sendsToBothAlertmanagers());
        QCOMPARE(test::UserConfigFolder::read(m_files.path() + "/conf/prometheus.yml").toStdString(),
            test::flawedPairFiles()["conf/prometheus.yml"]);
        captureAndCheckLayout(QStringLiteral("fixed"));
        m_student->click(find("drillUndo"));
        QVERIFY(!sendsToBothAlertmanagers());
        m_student->key(Qt::Key_Escape); // while the drill is running
        QVERIFY(m_lab->window().isInLab() && !m_lab->window().controller().isPaused());
    }

    /// Mimics the web build, which has one thread and is also used on phones.
    void worksSingleThreadedByKeyboardAtPhoneSize()
    {
        page().runner().useOneThread();
        m_lab->window().resize(390, 760);
        openSampleCluster();
        m_student->key(Qt::Key_D, Qt::ControlModifier);
        QVERIFY(waitForDrillEnd() && hasAvoidableAlertLoss());
        QVERIFY(find("drillTable")->hasFocus());
        captureAndCheckLayout(QStringLiteral("phone-table"));
        m_student->key(Qt::Key_Return);
        QVERIFY(!find("drillTable") && storyText().startsWith(QStringLiteral("alertmanager-1 is killed")));
        captureAndCheckLayout(QStringLiteral("phone-finding"));
        const auto first = storyText();
        m_student->key(Qt::Key_F8);
        QVERIFY(storyText() != first);
        QVERIFY(m_student->tabToName(QStringLiteral("drillPairs")));
        m_student->key(Qt::Key_Space);
        QVERIFY(waitForDrillEnd());
        QVERIFY(report().rows.back().failures.size() == 2 && !find("drillPairs"));
    }

    void drillOfExerciseCanBeCancelled()
    {
        page().setOptions({});
        m_lab->open(QStringLiteral("lose-one-prometheus"));
        m_student->key(Qt::Key_D, Qt::ControlModifier);
        QVERIFY(m_student->waitFor([&] { return isDrillPageShown() && report().runsDone > 1; }));
        QVERIFY(page().findChild<ElidedLabel*>(QStringLiteral("drillRuns"))->text().endsWith(QStringLiteral(" left")));
        const auto* prometheus = nodeNamed(page().lastUpdate().scenario->cluster, "prometheus-1");
        QVERIFY(prometheus->files.at("/etc/prometheus/prometheus.yml").contains("scrape_interval: 30s"));
        m_lab->picture(QStringLiteral("drill-running"));
        m_student->click(find("drillStop"));
        QVERIFY(waitForDrillEnd() && !report().isComplete && !find("drillPairs"));
        page().findChild<TabStrip*>()->setCurrent(drill_part::limits);
        QVERIFY2(storyText().contains(QStringLiteral("ended early")), qPrintable(storyText()));
        captureAndCheckLayout(QStringLiteral("cancelled"));
        m_student->click(find("drillStop")); // restarts the drill, so that the window closes while it runs
        QVERIFY(!page().lastUpdate().isFinished);
    }
};

HALAB_TEST(DrillPageTest, "drill_page")
#include "drill_page_test.moc"
