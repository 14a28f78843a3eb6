// Tests that two views agree about a notification. The topology view gives the notification a kind, such as duplicate,
// reminder or out of date. The “Why?” page must find a cause that fits this kind.

#include "explain/history/trace.h"
#include "lab/solved_labs.h"
#include "support/registry.h"

#include <algorithm>

namespace lt = halab::test::lab;

class NotificationKindsTest : public QObject {
    Q_OBJECT

    using Kind = halab::tracking::NotificationKind;

    static bool isConsistent(Kind kind, const halab::explain::NotificationExplanation& explanation)
    {
        const auto isOneOf = [&](std::initializer_list<std::string_view> causes) {
            return std::ranges::contains(causes, explanation.cause);
        };
        switch (kind) {
        case Kind::Duplicate:
            return !explanation.diagnosis.isExpected;
        case Kind::Outdated:
            return isOneOf({"overtaken", "servers-disagree", "resolved-missed", "ran-out"});
        case Kind::FalseResolved:
            return isOneOf({"ran-out"});
        case Kind::Reminder:
            return isOneOf({"reminder"});
        case Kind::Heartbeat:
            return true;
        default: // an update, or labels that differ from the previous notification
            return isOneOf({"news", "two-alerts", "servers-disagree", "resolved-missed", "ran-out"});
        }
    }

private Q_SLOTS:
    void causesAreConsistentWithKinds_data()
    {
        QTest::addColumn<QString>("lab");
        for (const char* lab : {"three-ways-to-leave", "when-will-it-ring", "ill-pager", "watchdog", "split-brain",
                 "ghost", "false-all-clear", "two-opinions", "name-each-other", "half-a-reload", "name-the-cause"})
            QTest::newRow(lab) << lab;
    }

    void causesAreConsistentWithKinds()
    {
        QFETCH(const QString, lab);
        std::vector<halab::Event> events;
        const auto opened = halab::lab::Session::open({.labFolder = lt::sourceFolder() + "/labs/" + lab.toStdString(),
            .runtime = "simulated",
            .timing = "classroom",
            .headless = true,
            .solveCounts = true,
            .listener = [&](const halab::Event& event) { events.push_back(event); }});
        QVERIFY(opened.has_value() && lt::playSolved(**opened, std::chrono::hours{1}));
        int compared = 0;
        for (const auto& story : halab::explain::explainTrace(events).stories) {
            for (const auto& explanation : story.explanations) {
                if (explanation.notifications.size() < 2)
                    continue;
                const auto kind = story.notifications.at(explanation.notificationIndex).kind;
                QVERIFY2(kind.has_value(), explanation.diagnosis.summary.c_str());
                QVERIFY2(isConsistent(*kind, explanation),
                    (notificationKindText(*kind) + ", " + explanation.cause + ": " + explanation.diagnosis.summary)
                        .c_str());
                ++compared;
            }
        }
        QVERIFY(compared > 0);
    }
};

HALAB_TEST(NotificationKindsTest, "notification_kinds")
#include "notification_kinds_test.moc"
