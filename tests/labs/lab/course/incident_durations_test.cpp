// Tests that changing one duration passes a try only if the pager then works for a whole day.

#include "base/durations.h"
#include "base/text.h"
#include "lab/course/incident_repairs.h"
#include "support/forked.h"
#include "support/registry.h"

#include <QRegularExpression>

#include <ranges>

using namespace std::chrono_literals;
namespace it = halab::test::incident;

class IncidentDurationsTest : public QObject {
    Q_OBJECT

    /// The `index`th duration in a file of a program, or in its flags if `file` is empty.
    struct Place {
        std::string program, file;
        int index = 0;
    };

    static const QRegularExpression& durationPattern()
    {
        static const QRegularExpression pattern(R"((?<=: |=|\[)\d+(ms|s|m|h)\b)");
        return pattern;
    }

    static QString textAt(const halab::lab::NodeSpec& node, const std::string& file)
    {
        return QString::fromStdString(file.empty() ? halab::joined(node.arguments, "\n") : node.files.at(file));
    }

    static std::vector<Place> listPlaces(const it::Session& session)
    {
        std::vector<Place> out;
        for (const std::string program : {"prometheus", "alertmanager"}) {
            const auto& node = *session.exercise().node(it::nodesNamed(session, program + "-2").front());
            std::vector<std::string> files{""};
            std::ranges::copy(std::views::keys(node.files), std::back_inserter(files));
            for (const auto& file : files)
                for (int i = 0; i < textAt(node, file).count(durationPattern()); ++i)
                    out.push_back({.program = program, .file = file, .index = i});
        }
        return out;
    }

    /// Multiplies the duration at `place` on the second replica. The first gets the same line if it has the old one.
    static QString scaleDuration(it::Session& session, const Place& place, double factor, bool isOnBoth)
    {
        const auto second = it::nodesNamed(session, place.program + "-2").front();
        const auto text = textAt(*session.exercise().node(second), place.file);
        auto matches = durationPattern().globalMatch(text);
        for (int i = 0; i < place.index; ++i)
            matches.next();
        const auto match = matches.next();
        const auto value = halab::parseDuration(match.captured().toStdString()).value();
        const auto scaled = QString::number(qRound64(halab::seconds(value) * 1000 * factor)) + "ms";
        const auto lineStart = text.lastIndexOf(u'\n', match.capturedStart()) + 1;
        const QString key = text.mid(lineStart, match.capturedStart() - lineStart);
        for (const auto& name : isOnBoth ? it::nodesNamed(session, place.program) : std::vector{second}) {
            if (place.file.empty()) {
                it::setFlag(nameInCauses(session, name), key.mid(2).chopped(1).toStdString(), {scaled.toStdString()})(
                    session);
                continue;
            }
            auto changed = textAt(*session.exercise().node(name), place.file);
            if (const auto at = name == second ? lineStart : changed.indexOf(key + match.captured()); at >= 0)
                changed.replace(at + key.size(), match.capturedLength(), scaled);
            it::perform(session,
                {.fault = "config.set",
                    .node = name,
                    .otherNode = {},
                    .file = place.file,
                    .text = changed.toStdString()});
            (void)halab::test::lab::act(session, "reload", name); // the cause may be that it is down
        }
        return key.trimmed() + scaled + (isOnBoth ? " on both" : " on one");
    }

    /// Swapping a name twice restores it.
    static std::string nameInCauses(const it::Session& session, const std::string& name)
    {
        return it::nodesNamed(session, name).front();
    }

    /// Lets the lab itself run for a day with three outages, and returns what the pager did wrong.
    static QString findWrongPages(it::Session& session)
    {
        const auto app = session.exercise().values.at("shop");
        std::vector<std::pair<halab::Time, bool>> messages; // each with whether it is a page
        session.world().trace().subscribe(
            [&](const halab::Event& event) {
                if (event.node == "pager")
                    messages.emplace_back(event.at, event.fieldText("status") == "firing");
            },
            halab::kind::notificationReceived);
        const auto runWith = [&](const char* command, halab::Duration length) {
            messages.clear();
            (void)halab::test::lab::act(session, command, app);
            const auto start = session.world().now();
            it::pass(session, length / (takesAllCases() ? 1 : 24));
            return start;
        };
        runWith("start", 2h);
        for (const auto length : {1h, 9h, 3h}) {
            auto dueAt = runWith("stop", length);
            if (messages.empty() || messages.front().first > dueAt + 15s)
                return "no page in time";
            for (const auto& [at, isPage] : messages)
                if (!isPage || at < std::exchange(dueAt, at + 1h - 15s))
                    return "a second message within an hour";
            const auto recovery = runWith("start", 3h);
            if (messages.empty() || messages.back().second || messages.back().first > recovery + 6min)
                return "not resolved in time";
            if (std::ranges::count(messages, true, [](const auto& message) { return message.second; }) > 1)
                return "pages after the recovery";
        }
        return {};
    }

    /// Returns false if the test takes a share of the changes, and shortens the day to an hour.
    static bool takesAllCases() { return qEnvironmentVariable("HALAB_CASES") == "all"; }

private Q_SLOTS:
    static void passesOnlyIfADayPagesRightly_data() { halab::test::addCauseRows(true); }
    static void passesOnlyIfADayPagesRightly()
    {
        QFETCH(const quint64, number);
        const auto session = it::open(number);
        it::pass(*session, 2s);
        std::size_t count = 0;
        for (const auto& place : listPlaces(*session)) {
            for (const auto& [factor, isOnBoth] : {std::pair{60.0, false}, {60.0, true}, {0.1, false}, {0.1, true}}) {
                if ((++count + number) % 13 != 0 && !takesAllCases())
                    continue;
                halab::test::verifyInFork([&] {
                    const auto change = scaleDuration(*session, place, factor, isOnBoth);
                    if (!it::repeatOutage(*session))
                        return;
                    qInfo().noquote() << "passed:" << change;
                    const auto wrong = findWrongPages(*session);
                    QVERIFY2(wrong.isEmpty(), qPrintable(change + ": " + wrong));
                });
            }
        }
        QVERIFY(count >= 40);
    }
};

HALAB_TEST(IncidentDurationsTest, "incident_durations")
#include "incident_durations_test.moc"
