// Plays every exercise and challenge with a wandering student, and compares what the window paints with the trace.
// A row lists all violations of the rules. HALAB_SEEDS=5 gives each step every detour.

#include "app/guide/wandering_student.h"
#include "app/lab_window.h"
#include "app/picture/caption_claims.h"
#include "app/picture/link_rules.h"
#include "app/picture/result_rule.h"
#include "app/picture/step_rules.h"
#include "app/played_lab.h"
#include "common/node_state/state_history.h"
#include "gui/inspector/panel/inspector_header.h"
#include "gui/workspace/panes/node_actions.h"
#include "lab/words/event_text.h"
#include "support/registry.h"
#include "support/shared_drill_runs.h"
#include "support/sweep.h"
#include "tracking/group_key.h"

#include <QImage>
#include <QPainter>

using namespace halab;
using namespace halab::app;

namespace {

/// The topology view of one run, with the size and the buttons that it has in a window of 1366 × 768.
class JudgedPicture {
public:
    explicit JudgedPicture(const test::WanderingStudent& student)
        : m_student(student)
    {
        m_pane.resize(1006, 448);
        m_view.setGeometry(m_pane.rect());
        m_view.setHasFooters(true);
        m_header.hide();
        m_projector.resize(1366, 520);
        m_projector.setProjectorMode(true);
    }

    void observe(const lab::Snapshot& present, const std::vector<Event>& events, const lab::Runner& runner)
    {
        addEvents(events);
        const auto snapshot = std::make_shared<const lab::Snapshot>(present);
        const auto& guide = snapshot->guide;
        for (; m_step < std::ssize(guide.steps) && guide.steps[std::size_t(m_step)].isDone(); ++m_step)
            judgeFinishedStep(snapshot, runner);
        if (guide.currentStep < 0)
            return;
        m_view.showSnapshot(snapshot, m_history.forStep(*snapshot, guide, guide.currentStep));
        // A message is under way for a moment, so a colour has to be wrong twice in a row.
        const auto wrongColors = m_colors.findProblems(m_view);
        for (const auto& problem : std::exchange(m_wrongColors, wrongColors))
            if (wrongColors.contains(problem))
                report("colour", {problem});
        judgeLabels(snapshot);
        judgeCards(true);
        report("deadline", m_deadlines.findProblems(*snapshot, runner));
    }

    void report(const char* rule, const QStringList& problems)
    {
        for (const auto& problem : problems) {
            const auto text = QString("%1, step %2: %3").arg(rule).arg(m_step + 1).arg(problem);
            if (!m_problems.contains(text))
                m_problems.insert(text, QString("%1 (the student %2)").arg(text, m_student.detourName()));
        }
    }

    QStringList problems() const { return m_problems.values(); }
    int coloredLinkCount() const { return m_colors.coloredCount(); }
    int heldMomentCount() const { return m_heldMomentCount; }

private:
    void addEvents(const std::vector<Event>& events)
    {
        m_history.add(events);
        for (const auto& event : events) {
            m_colors.add(event);
            m_deadlines.add(event);
            if (event.kind == kind::notificationReceived)
                m_notifications.push_back(event);
            if (event.kind == kind::nodeStarted || (event.kind == kind::configReloaded && event.fieldBool("ok")))
                m_groupKeys[event.node].clear();
            if (event.kind == kind::clusterSettled)
                m_settledAt[event.node] = event.at;
            else if (event.kind == kind::nodeStarted)
                m_settledAt.erase(event.node);
            if (event.kind == kind::groupCreated || event.kind == kind::groupFlush)
                m_groupKeys[event.node].insert(tracking::formatGroupLabels(event.fieldText("group")));
        }
    }

    static QStringList findMisplacedLabels(TopologyView& view)
    {
        QImage image(1, 1, QImage::Format_RGB32);
        QPainter painter(&image);
        view.paintEntireScene(painter);
        return test::findMisplacedLinkLabels(view);
    }

    /// Paints the picture if a label or a line may have changed.
    void judgeLabels(const lab::SnapshotPtr& snapshot)
    {
        QString content = QString::number(m_step);
        for (const auto& note : m_view.state().linkNotes)
            content += note.texts.first() + note.from.c_str() + note.to.c_str();
        for (const auto& link : snapshot->links)
            content += QString::fromStdString(link.fault + link.deadEnd) + (link.areNotPeers ? "-" : "+");
        content += QString::number(m_view.state().lostGossip.size());
        if (std::exchange(m_labelledContent, content) == content)
            return;
        report("label", findMisplacedLabels(m_view));
        if (m_view.linkLabels().empty())
            return;
        m_projector.showSnapshot(snapshot, m_history.forAudience(*snapshot, m_step));
        report("label on a projector", findMisplacedLabels(m_projector));
    }

    void judgeCards(bool isPresent)
    {
        for (const auto& node : m_view.snapshot()->nodes)
            if (const auto settled = m_settledAt.find(node.name); node.state == lab::NodeState::Settling &&
                settled != m_settledAt.end() && settled->second + std::chrono::seconds{1} < m_view.snapshot()->now)
                report("card", {QString::fromStdString(node.name + " is shown as settling, but it has settled")});
        for (const auto& [node, card] : m_view.state().cards) {
            if (card.log && m_view.state().parts.groupKeys && isPresent)
                for (const auto& record : {card.log->newest, card.log->previous})
                    if (record && record->isKeyInUse != m_groupKeys[node].contains(record->groupKey))
                        report("card", {QString::fromStdString(node + " is wrong about the key " + record->groupKey)});
            if (card.phone && card.phone->isRinging && card.phone->stepCount() == 0)
                report("card", {QString::fromStdString(node + " rings, but counts no notification")});
            for (const auto& shown : card.phone.value_or(PhoneState()).recentNotifications)
                if (shown.kind != PhoneNotification::Kind::Failed && !hasArrived(shown, node))
                    report("card", {QString::fromStdString(node + " has not received " + shown.title)});
        }
    }

    bool hasArrived(const PhoneNotification& shown, const std::string& receiver) const
    {
        return std::ranges::any_of(m_notifications, [&](const Event& event) {
            return event.node == receiver && event.at == shown.at && event.fieldText("from") == shown.sender &&
                event.fieldText("group") == shown.group &&
                (event.fieldText("status") == "resolved") == shown.isResolved;
        });
    }

    std::map<std::string, QRect> cardRects() const
    {
        std::map<std::string, QRect> out;
        for (const auto& node : m_view.snapshot()->nodes)
            out[node.name] = m_view.cardRect(node.name.c_str()).toRect();
        return out;
    }

    /// Shows the step as the window does when it has just ended.
    void judgeFinishedStep(const lab::SnapshotPtr& snapshot, const lab::Runner& runner)
    {
        const auto& guide = snapshot->guide;
        const auto& moment = guide.steps[std::size_t(m_step)].outcome;
        m_view.showSnapshot(snapshot, m_history.forStep(*snapshot, guide, m_step));
        if (moment) {
            ++m_heldMomentCount;
            const auto before = cardRects();
            m_view.showSnapshot(moment->snapshot, m_history.forOutcome(*moment, guide));
            const auto machine = &lab::NodeView::machine; // a pod that has been rescheduled since has to move
            if (cardRects() != before &&
                std::ranges::equal(snapshot->nodes, moment->snapshot->nodes, {}, machine, machine))
                report("layout", {"the cards move when the step ends"});
            report("result", test::findResultProblems(std::size_t(m_step), *moment->snapshot, m_view.state(), runner));
            judgeCards(false);
            report("colour", m_colors.findProblems(m_view));
            report("label", findMisplacedLabels(m_view));
        }
        const auto& step = guide.steps[std::size_t(m_step)];
        if (!moment && step.state == lab::StepState::Passed && step.kind.asksForCommands && !step.isJudgedOnCopy &&
            step.mainCheck())
            report("result", {"nothing is held, although the step observes the cluster"});
        judgeButtons();
    }

    void judgeButtons()
    {
        for (const auto& selected : m_view.snapshot()->nodes) {
            m_view.setSelectedNode(selected.name.c_str());
            m_actions.open();
            for (const auto& card : m_view.plan().nodes) {
                auto name = m_view.cardRect(card.name.c_str());
                name.setHeight(2 * m_view.cardStyle().em() * m_view.scale());
                if (!m_actions.isHidden() && name.intersects(m_actions.geometry()))
                    report("button", {QString::fromStdString("the buttons cover the name of " + card.name)});
            }
        }
        m_view.setSelectedNode({});
    }

    const test::WanderingStudent& m_student;
    QWidget m_pane;
    TopologyView m_view{&m_pane};
    TopologyView m_projector;
    InspectorHeader m_header{&m_pane};
    NodeActions m_actions{m_view, m_header, &m_pane};
    StateHistory m_history;
    test::LinkColorRule m_colors;
    test::DeadlineRule m_deadlines;
    std::vector<Event> m_notifications;
    std::map<std::string, std::set<std::string>> m_groupKeys; ///< The groups of each Alertmanager's configuration.
    std::map<std::string, Time> m_settledAt; ///< By Alertmanager, since its last start.
    QStringList m_wrongColors;
    QString m_labelledContent;
    QMap<QString, QString> m_problems; ///< The full text, by the text without the detour.
    int m_step = 0;
    int m_heldMomentCount = 0;
};

} // namespace

class PictureRulesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void initTestCase()
    {
        test::shareDrillRuns();
        test::LabWindow::useOwnSettings();
    }

    static void pictureAgreesWithTheTrace_data()
    {
        QTest::addColumn<test::LabVersion>("version");
        QTest::addColumn<int>("seed"); // of the detours; 0 for none
        const int seedCount = std::max(int(test::isWholeSweep()), qEnvironmentVariableIntValue("HALAB_SEEDS"));
        for (const auto& version : test::sweptVersions()) {
            const bool takesEveryDetour = version.name == "lose-one-prometheus" && version.part == lab::LabPart::Short;
            const int count = takesEveryDetour ? test::WanderingStudent::detourCount : 0;
            for (int seed = 0; seed <= std::max(count, version.part == lab::LabPart::Long ? seedCount : 0); ++seed)
                QTest::addRow("%s, seed %d", version.rowName().constData(), seed) << version << seed;
        }
    }

    static void pictureAgreesWithTheTrace()
    {
        QFETCH(const test::LabVersion, version);
        QFETCH(const int, seed);
        test::WanderingStudent student(seed);
        JudgedPicture picture(student);
        test::CaptionClaims captions;
        const lab::Runner* runner = nullptr;
        std::vector<Event> earlyEvents;
        const auto onSnapshot = [&](const lab::Snapshot& snapshot, const std::vector<Event>& events) {
            earlyEvents.append_range(events);
            if (runner)
                picture.observe(snapshot, std::exchange(earlyEvents, {}), *runner);
        };
        const auto beforeSecond = [&](lab::Session& session) {
            runner = &session.runner();
            picture.report("caption", captions.findProblems(session));
            return student.act(session);
        };
        test::playLab(
            version.name, onSnapshot, [&](lab::Session&) { student.leave(); }, {}, beforeSecond, version.part);
        for (const auto& problem : picture.problems())
            qWarning().noquote() << problem;
        QCOMPARE(picture.problems().size(), 0);
        if (version.name == "lose-one-prometheus" && version.part != lab::LabPart::Goal && seed == 0)
            QVERIFY(picture.coloredLinkCount() > 0 && picture.heldMomentCount() > 0 && captions.judgedCount() > 0);
    }
};

HALAB_TEST(PictureRulesTest, "picture_rules")
#include "picture_rules_test.moc"
