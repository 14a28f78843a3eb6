// What may be done to a silence, and what the cluster hears of it.

#include "alertmanager/records.h"
#include "alertmanager/silence/silences.h"
#include "host/vocabulary.h"
#include "host/world.h"
#include "support/registry.h"

#include <functional>
#include <memory>

using namespace halab;
using namespace halab::alertmanager;
using namespace std::chrono_literals;

namespace halab::test::silences {

/// One node's store, with what it gossiped and what it wrote to the trace.
struct StoreNode {
    std::unique_ptr<World> world = makeSimulatedWorld();
    Host& host = world->addHost({.name = "alertmanager-1"});
    exposition::Registry metrics;
    Silences silences{host,
        {.snapshot = {.path = "/data/silences"}, .matcherMode = MatcherMode::Classic, .traits = defaultRelease()},
        metrics};
    std::vector<std::string> gossiped;
    std::vector<Event> events;

    StoreNode()
    {
        silences.onBroadcast([this](std::string bytes) { gossiped.push_back(std::move(bytes)); });
        world->trace().subscribe([this](const Event& event) {
            if (event.kind != kind::log || event.fieldText("level") != "debug")
                events.push_back(event);
        });
    }

    Time now() { return host.clock().now(); }
    void wait(Duration d)
    {
        world->runUntil([] { return false; }, d);
    }
    halab::alertmanager::pb::Silence silence(Duration fromNow = 0s, Duration untilNow = 1h)
    {
        halab::alertmanager::pb::Silence s;
        auto* matcher = s.add_matchers();
        matcher->set_name("alertname");
        matcher->set_pattern("InstanceDown");
        *s.mutable_starts_at() = toTimestamp(now() + fromNow);
        *s.mutable_ends_at() = toTimestamp(now() + untilNow);
        s.set_created_by("me");
        s.set_comment("c");
        return s;
    }
    /// As a peer would send it; `change` for what no API accepts.
    halab::alertmanager::pb::MeshSilence mesh(const std::string& id, const std::function<void(halab::alertmanager::pb::Silence&)>& change = {})
    {
        halab::alertmanager::pb::MeshSilence mesh;
        *mesh.mutable_silence() = silence();
        mesh.mutable_silence()->set_id(id);
        *mesh.mutable_silence()->mutable_updated_at() = toTimestamp(now());
        *mesh.mutable_expires_at() = toTimestamp(now() + 121h);
        if (change)
            change(*mesh.mutable_silence());
        return mesh;
    }
    void take(const halab::alertmanager::pb::MeshSilence& mesh)
    {
        std::string bytes;
        appendRecord(bytes, mesh);
        QVERIFY(silences.merge(bytes, "peer"));
    }
    std::string kinds() const
    {
        std::string text;
        for (const auto& event : events)
            text += (text.empty() ? "" : " ") + event.kind;
        return text;
    }
};

} // namespace halab::test::silences
using namespace halab::test::silences;

class SilenceTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aNewSilenceGetsAnIdAndIsGossiped()
    {
        StoreNode node;
        const auto id = node.silences.set(node.silence(-10min));
        QVERIFY(id);
        QCOMPARE(id->size(), std::size_t{36});
        const auto* stored = node.silences.find(*id);
        QVERIFY(stored);
        QVERIFY2(stored->startsAt == node.now(), "a new silence cannot start in the past");
        QCOMPARE(node.gossiped.size(), std::size_t{1});
        QCOMPARE(node.kinds(), std::string("silence.created"));

        // The other side understands what was gossiped.
        StoreNode other;
        QVERIFY(other.silences.merge(node.gossiped.front(), "alertmanager-1"));
        QVERIFY(other.silences.find(*id));
        QCOMPARE(other.events.back().fieldText("from"), std::string("alertmanager-1"));
        QCOMPARE(other.events.back().fieldText("matchers"), std::string("{alertname=\"InstanceDown\"}"));
    }

    void itMutesOnlyWhileItIsActive()
    {
        StoreNode node;
        const model::Labels down{{"alertname", "InstanceDown"}, {"job", "prometheus"}};
        const auto id = node.silences.set(node.silence(1min, 2min));
        QVERIFY(node.silences.mutes(down).empty());
        node.wait(1min);
        QCOMPARE(node.silences.mutes(down), std::vector<std::string>{*id});
        QVERIFY(node.silences.mutes(model::Labels{{"alertname", "Other"}}).empty());
        node.wait(1min + 1s);
        QVERIFY(node.silences.mutes(down).empty());
    }

    void aChangeOfTheMatchersMakesANewSilence()
    {
        StoreNode node;
        const auto first = node.silences.set(node.silence());
        node.wait(1s);
        auto changed = *node.silences.stored(*first);
        changed.set_comment("longer");
        QCOMPARE(*node.silences.set(changed), *first);
        QCOMPARE(node.silences.find(*first)->comment, std::string("longer"));

        node.wait(1s);
        changed.mutable_matchers(0)->set_pattern("Other");
        const auto second = node.silences.set(changed);
        QVERIFY2(*second != *first, second->c_str());
        QCOMPARE(node.silences.find(*first)->stateAt(node.now() + 1ns), SilenceState::Expired);
        QCOMPARE(node.kinds(), std::string("silence.created silence.updated silence.expired silence.created"));
    }

    void expiring()
    {
        StoreNode node;
        QCOMPARE(node.silences.expire("unknown").error().message, std::string("silence not found"));
        const auto active = node.silences.set(node.silence());
        const auto pending = node.silences.set(node.silence(1h, 2h));
        node.wait(1s);
        QVERIFY(node.silences.expire(*active));
        QVERIFY(node.silences.expire(*pending));
        QVERIFY(node.silences.find(*active)->endsAt == node.now());
        QVERIFY(node.silences.find(*pending)->startsAt == node.now());
        node.wait(1s);
        const auto gossiped = node.gossiped.size();
        QVERIFY2(node.silences.expire(*active), "a second time is no error");
        QCOMPARE(node.gossiped.size(), gossiped);
    }

    void twoChangesAtOneInstantBothCount()
    {
        StoreNode node, other;
        const auto id = node.silences.set(node.silence());
        QVERIFY(node.silences.expire(*id)); // virtual time has not moved
        QVERIFY(node.silences.find(*id)->endsAt == node.now());
        for (const auto& bytes : node.gossiped)
            QVERIFY(other.silences.merge(bytes, "alertmanager-1"));
        QVERIFY(other.silences.find(*id)->endsAt == node.now());
    }

    void invalidSilences_data()
    {
        QTest::addColumn<int>("type");
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("pattern");
        QTest::addColumn<QString>("error");
        QTest::newRow("regex") << int(halab::alertmanager::pb::Matcher::REGEXP) << "a"
                               << "("
                               << "invalid label matcher 0: invalid regular expression \"(\": error parsing regexp: "
                                  "missing closing ): `(`";
        QTest::newRow("name") << int(halab::alertmanager::pb::Matcher::EQUAL) << "0a"
                              << "x"
                              << "invalid label matcher 0: invalid label name \"0a\"";
        QTest::newRow("empty") << int(halab::alertmanager::pb::Matcher::EQUAL) << "a"
                               << ""
                               << "at least one matcher must not match the empty string";
        QTest::newRow("star") << int(halab::alertmanager::pb::Matcher::REGEXP) << "a"
                              << ".*"
                              << "at least one matcher must not match the empty string";
    }
    void invalidSilences()
    {
        QFETCH(int, type);
        QFETCH(QString, name);
        QFETCH(QString, pattern);
        QFETCH(QString, error);
        StoreNode node;
        auto silence = node.silence();
        silence.mutable_matchers(0)->set_type(static_cast<halab::alertmanager::pb::Matcher::Type>(type));
        silence.mutable_matchers(0)->set_name(name.toStdString());
        silence.mutable_matchers(0)->set_pattern(pattern.toStdString());
        const auto id = node.silences.set(silence);
        QVERIFY(!id);
        QCOMPARE(QString::fromStdString(id.error().message), "silence invalid: " + error);
        QVERIFY(node.silences.all().empty());
        QVERIFY(node.gossiped.empty());
    }

    void anUnknownIdIsRefused()
    {
        StoreNode node;
        auto silence = node.silence();
        silence.set_id("11111111-1111-4111-8111-111111111111");
        QCOMPARE(node.silences.set(silence).error().kind, ErrorKind::NotFound);
    }

    void theSnapshotSurvivesARestartAndGarbageIsRemoved()
    {
        StoreNode node;
        const auto id = node.silences.set(node.silence());
        QVERIFY(node.silences.maintain());
        exposition::Registry metrics;
        Silences restarted(node.host,
            {.snapshot = {.path = "/data/silences"},
                .retention = 120h,
                .matcherMode = MatcherMode::Classic,
                .traits = defaultRelease()},
            metrics);
        QVERIFY(restarted.load());
        QVERIFY(restarted.find(*id));

        node.wait(122h); // one hour of silence, 120 of retention
        QVERIFY(restarted.maintain());
        QVERIFY(restarted.all().empty());
        QCOMPARE(node.host.disk().read("/data/silences").value(), std::string());
    }

    void badSnapshots_data()
    {
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<QString>("error");
        QTest::newRow("empty") << QByteArray() << "";
        QTest::newRow("cut inside a record") << QByteArray("\x05\x0a\x01", 3) << "unexpected EOF";
        QTest::newRow("cut after a length") << QByteArray("\x05", 1) << "";
        QTest::newRow("no silence in it") << QByteArray("\x02\x12\x00", 3) << "invalid state";
    }
    void badSnapshots()
    {
        QFETCH(QByteArray, bytes);
        QFETCH(QString, error);
        StoreNode node;
        QVERIFY(node.host.disk().replace("/data/silences", bytes.toStdString()));
        const auto loaded = node.silences.load();
        QCOMPARE(loaded ? QString() : QString::fromStdString(loaded.error().message), error);
    }

    void aSilenceWithoutMatchersSilencesNothing()
    {
        // No API lets it in, but a file or a peer can. Alertmanagers before 0.32 mute every alert by it.
        StoreNode node;
        node.take(node.mesh("all", [](halab::alertmanager::pb::Silence& silence) { silence.clear_matchers(); }));
        QVERIFY(node.silences.mutes(model::Labels{{"a", "b"}}).empty());
        QVERIFY(node.events.back().text.starts_with("It has no matchers, so it silences nothing here."));
    }

    /// Versions since 0.32 write sets of matchers; 0.32.0 to 0.32.2 and 0.33.0 nothing else.
    void setsOfMatchers_data()
    {
        QTest::addColumn<QStringList>("sets"); // the values of alertname in each, "a b" being one set of two matchers
        QTest::addColumn<bool>("alsoInTheOldField");
        QTest::addColumn<QStringList>("muted");
        QTest::newRow("in the new field only") << QStringList{"A"} << false << QStringList{"A"};
        QTest::newRow("in both") << QStringList{"A"} << true << QStringList{"A"};
        QTest::newRow("two sets: one is enough") << QStringList{"A", "B"} << true << QStringList{"A", "B"};
        QTest::newRow("a set matches as a whole") << QStringList{"A B", "C"} << false << QStringList{"C"};
        QTest::newRow("an empty set matches nothing") << QStringList{"", "C"} << false << QStringList{"C"};
    }
    void setsOfMatchers()
    {
        QFETCH(QStringList, sets);
        QFETCH(bool, alsoInTheOldField);
        QFETCH(QStringList, muted);
        StoreNode node;
        node.take(node.mesh("newer", [&](halab::alertmanager::pb::Silence& silence) {
            silence.clear_matchers();
            for (const auto& values : sets) {
                auto* set = silence.add_matcher_sets();
                for (const auto& value : values.split(' ', Qt::SkipEmptyParts)) {
                    auto* matcher = set->add_matchers();
                    matcher->set_name("alertname");
                    matcher->set_pattern(value.toStdString());
                }
            }
            if (alsoInTheOldField)
                *silence.mutable_matchers() = silence.matcher_sets(0).matchers();
        }));
        for (const auto* name : {"A", "B", "C", "D"})
            QCOMPARE(!node.silences.mutes(model::Labels{{"alertname", name}}).empty(), muted.contains(name));

        // Older members read the old field: what this node writes on has the first set there.
        StoreNode older;
        QVERIFY(older.silences.merge(node.silences.marshal(), "alertmanager-1"));
        QCOMPARE(older.silences.stored("newer")->matchers_size(), int(sets.front().split(' ', Qt::SkipEmptyParts).size()));

        QVERIFY(node.silences.expire("newer") || sets.front().isEmpty());
        QCOMPARE(node.silences.stored("newer")->matcher_sets_size(), int(sets.size()));
    }

    void aSilenceThatCannotBeTriedDisturbsNoOther()
    {
        StoreNode node;
        const model::Labels down{{"alertname", "InstanceDown"}};
        node.take(node.mesh("good"));
        node.take(node.mesh("bad", [](halab::alertmanager::pb::Silence& silence) {
            silence.mutable_matchers(0)->set_type(halab::alertmanager::pb::Matcher::REGEXP);
            silence.mutable_matchers(0)->set_pattern("(");
        }));
        QCOMPARE(node.silences.mutes(down), std::vector<std::string>{"good"});
        QCOMPARE(node.events.back().text,
            std::string("Its matchers are not valid, so it silences nothing: error parsing regexp: missing closing ): "
                        "`^(?:()$`."));
        QVERIFY(node.silences.maintain());

        exposition::Registry metrics;
        Silences restarted(node.host,
            {.snapshot = {.path = "/data/silences"}, .matcherMode = MatcherMode::Classic, .traits = defaultRelease()},
            metrics);
        QVERIFY(restarted.load());
        QCOMPARE(node.events.back().fieldText("msg"),
            std::string("Failed to compile silence matchers during snapshot load"));
        QCOMPARE(restarted.mutes(down), std::vector<std::string>{"good"});
        QVERIFY2(restarted.stored("bad"), "it stays in the file");
    }

    /// Alertmanagers since 0.32 refuse whole blobs for one text that is no UTF-8.
    void whatIsNoUtf8IsNotSentOn()
    {
        StoreNode node;
        node.take(node.mesh("old", [](halab::alertmanager::pb::Silence& silence) { silence.set_comment("caf\xe9 \xc3\xa9"); }));
        const std::string clean = "caf\xef\xbf\xbd \xc3\xa9";
        QCOMPARE(node.silences.find("old")->comment, clean);
        QVERIFY(node.gossiped.back().find(clean) != std::string::npos);
        QVERIFY(node.silences.marshal().find(clean) != std::string::npos);
    }

    /// Nobody remembers an expired silence for longer than the retention; a member that was away longer brings it back.
    void anExpiredSilenceThatComesBackIsExplained()
    {
        StoreNode node;
        node.wait(1s);
        const auto old = node.mesh("old", [&](halab::alertmanager::pb::Silence& silence) {
            *silence.mutable_ends_at() = toTimestamp(node.now() + 1000h);
        });
        node.take(old);
        QVERIFY2(node.events.back().text.empty(), "a silence that is news needs no remark");
        node.wait(1s);
        QVERIFY(node.silences.expire("old"));
        node.wait(121h);
        QVERIFY(node.silences.maintain());
        QVERIFY(!node.silences.find("old"));

        auto away = old;
        *away.mutable_expires_at() = toTimestamp(node.now() + 1000h);
        node.take(away);
        QCOMPARE(node.silences.mutes(model::Labels{{"alertname", "InstanceDown"}}), std::vector<std::string>{"old"});
        QVERIFY2(node.events.back().text.find("brings back silences that had expired") != std::string::npos,
            node.events.back().text.c_str());
    }

    /// However a silence comes, goes and changes: what is remembered of an alert says what a look at all would.
    void whatIsRememberedIsWhatIsSo()
    {
        StoreNode node;
        std::vector<std::string> ids;
        for (int round = 0; round < 300; ++round) {
            const auto pick = static_cast<int>(node.host.random().below(7));
            const auto value = std::to_string(node.host.random().below(4));
            auto silence = node.silence(std::chrono::seconds{node.host.random().below(20)}, 40s);
            silence.mutable_matchers(0)->set_name(pick % 2 ? "job" : "instance");
            silence.mutable_matchers(0)->set_pattern(pick == 6 ? value + ".*" : value);
            silence.mutable_matchers(0)->set_type(pick == 6 ? halab::alertmanager::pb::Matcher::REGEXP
                    : pick == 5                             ? halab::alertmanager::pb::Matcher::NOT_EQUAL
                                                            : halab::alertmanager::pb::Matcher::EQUAL);
            if (pick < 5)
                ids.push_back(*node.silences.set(silence));
            else if (!ids.empty() && pick == 5)
                QVERIFY(node.silences.expire(ids[node.host.random().below(ids.size())]));
            else
                QVERIFY(node.silences.set(silence));
            if (node.host.random().below(3) == 0)
                node.wait(3s);
            for (int job = 0; job < 4; ++job) {
                if (node.host.random().below(2) == 0)
                    continue; // this one is seen again later, after several changes
                const model::Labels labels{{"job", std::to_string(job)}, {"instance", "1"}};
                std::vector<std::string> expected;
                for (const auto& [id, one] : node.silences.all())
                    if (one.silence.stateAt(node.now()) == SilenceState::Active && one.silence.appliesTo(labels))
                        expected.push_back(id);
                QCOMPARE(node.silences.mutes(labels), expected);
            }
        }
    }

    void fieldsOfNewerVersionsSurvive()
    {
        StoreNode node;
        halab::alertmanager::pb::MeshSilence mesh;
        *mesh.mutable_silence() = node.silence();
        mesh.mutable_silence()->set_id("newer");
        *mesh.mutable_silence()->mutable_updated_at() = toTimestamp(node.now());
        *mesh.mutable_expires_at() = toTimestamp(node.now() + 2h);
        const auto bytes = mesh.SerializeAsString();
        const std::string fieldTen("\x52\x03\x0a\x01k", 5); // of a later version
        QVERIFY(mesh.ParseFromString(bytes + fieldTen));
        std::string blob;
        appendRecord(blob, mesh);
        QVERIFY(blob.ends_with(fieldTen));
        QVERIFY(node.silences.merge(blob, "newer-node"));
        QCOMPARE(node.silences.marshal(), blob);
    }

    void oldCommentsBecomeTheComment()
    {
        StoreNode node;
        halab::alertmanager::pb::MeshSilence mesh;
        *mesh.mutable_silence() = node.silence();
        mesh.mutable_silence()->set_id("old");
        mesh.mutable_silence()->clear_comment();
        auto* comment = mesh.mutable_silence()->add_comments();
        comment->set_author("long ago");
        comment->set_comment("said");
        *mesh.mutable_silence()->mutable_updated_at() = toTimestamp(node.now());
        *mesh.mutable_expires_at() = toTimestamp(node.now() + 2h);
        std::string blob;
        appendRecord(blob, mesh);
        QVERIFY(node.silences.merge(blob, "old-node"));
        QCOMPARE(node.silences.find("old")->createdBy, std::string("long ago"));
        QCOMPARE(node.silences.find("old")->comment, std::string("said"));
    }

    void whatIsLargerThanAPacketIsNotGossipedOn()
    {
        StoreNode node, other;
        auto silence = node.silence();
        silence.set_comment(std::string(800, 'x'));
        QVERIFY(node.silences.set(silence));
        QVERIFY(other.silences.merge(node.gossiped.front(), "alertmanager-1"));
        QCOMPARE(other.silences.all().size(), std::size_t{1});
        QVERIFY(other.gossiped.empty());
    }

    void theMetricsPageCountsStatesAndItsOwnQueries()
    {
        StoreNode node;
        QVERIFY(node.silences.set(node.silence()));
        QVERIFY(node.silences.set(node.silence(1h, 2h)));
        const auto page = node.metrics.write();
        QVERIFY(page.find("alertmanager_silences{state=\"active\"} 1\n") != std::string::npos);
        QVERIFY(page.find("alertmanager_silences{state=\"pending\"} 1\n") != std::string::npos);
        QVERIFY(page.find("# HELP alertmanager_silences How many silences by state.\n") != std::string::npos);
    }
};

HALAB_TEST(SilenceTest, "silence")
#include "silence_test.moc"
