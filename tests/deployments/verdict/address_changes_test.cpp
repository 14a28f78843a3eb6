// Changes one host, port, listen address or published port of a sound pair. A change that breaks a path must not pass
// the drill, and a harmless one must not be an error. HALAB_SEED chooses the ports and the typing mistakes.

#include "deploy/addressed_pairs.h"
#include "deploy/sources/source.h"
#include "lint/linter.h"
#include "support/registry.h"
#include "support/sweep.h"
#include "verdict/deployment_drill.h"

#include <QTest>

#include <random>

using namespace halab;

class AddressChangesTest : public QObject {
    Q_OBJECT

    using Outcome = drill::DrillReport::Outcome;
    using Texts = test::addressed::Texts;

    enum class Effect { Harmless, BreaksPath };

    struct Change {
        const char* platforms;
        const char* slot;
        const char* value;
        Effect effect;
    };

    static std::vector<Change> listChanges()
    {
        using enum Effect;
        constexpr auto all = "compose debian kubernetes";
        return {{all, "alertHost", "<second>", Harmless}, {all, "alertHost", "<mistypedSecond>", BreaksPath},
            {all, "alertHost", "localhost", BreaksPath}, {all, "alertHost", "127.0.0.1", BreaksPath},
            {all, "alertPort", "<free>", BreaksPath}, {all, "alertPort", "<gossip>", BreaksPath},
            {all, "peerHost", "<mistypedFirst>", BreaksPath}, {all, "peerHost", "localhost", BreaksPath},
            {all, "peerHost", "<second>", Harmless}, {all, "peerPort", "<free>", BreaksPath},
            {all, "peerPort", "<web>", BreaksPath}, {all, "webListen", "127.0.0.1:<web>", BreaksPath},
            {all, "webListen", "localhost:<web>", BreaksPath}, {all, "webListen", ":<free>", BreaksPath},
            {all, "webListen", ":<gossip>", BreaksPath}, {all, "webListen", "0.0.0.0:<web>", Harmless},
            {all, "webListen", "[::]:<web>", Harmless}, {all, "gossipListen", "127.0.0.1:<gossip>", BreaksPath},
            {all, "gossipListen", "0.0.0.0:<free>", BreaksPath}, {all, "gossipListen", ":<gossip>", Harmless},
            {all, "gossipListen", "", BreaksPath}, {"compose debian", "secondGossipListen", "0.0.0.0:<free>", Harmless},
            {"compose debian", "secondGossipListen", "127.0.0.1:<gossip>", BreaksPath},

            {"compose", "alertHost", "second-horn", Harmless},
            {"compose", "alertPort", "<secondPublished>", BreaksPath},
            {"compose", "peerPort", "<firstPublished>", BreaksPath},
            {"compose", "publishing", "<free>:<web>", Harmless},
            {"compose", "publishing", "127.0.0.1:<free>:<web>", Harmless},
            {"compose", "publishing", "<secondPublished>:<free>", Harmless},
            {"compose", "publishing", "<firstPublished>:<web>/udp", Harmless},
            {"compose", "publishing", "<firstPublished>:<web>", BreaksPath},
            {"compose", "publishing", "127.0.0.1:<firstPublished>:<web>", BreaksPath},
            {"compose", "publishing", "<pagerPublished>:<web>", BreaksPath},
            {"compose", "pager", "bridge:<pagerPublished>", BreaksPath},
            {"compose", "pager", "localhost:<pagerPublished>", BreaksPath},
            {"compose", "pager", "brigde:8060", BreaksPath}, {"compose", "pager", "bridge:<free>", BreaksPath},

            {"debian", "alertHost", "south", Harmless}, {"debian", "peerHost", "north", Harmless},
            {"debian", "webListen", "10.0.0.2:<web>", Harmless}, {"debian", "webListen", "south:<web>", Harmless},
            {"debian", "webListen", "10.0.0.2:9090", BreaksPath},
            {"debian", "gossipListen", "10.0.0.1:<gossip>", Harmless},

            {"kubernetes", "alertHost", "horn-1.horn.watch.svc", Harmless},
            {"kubernetes", "alertHost", "horn-1.horn.watch.svc.cluster.local", Harmless},
            {"kubernetes", "alertHost", "horn-1.horn.default.svc", BreaksPath},
            {"kubernetes", "alertHost", "horn-1", BreaksPath}, {"kubernetes", "alertHost", "horn-2.horn", BreaksPath},
            {"kubernetes", "peerHost", "horn", Harmless}, {"kubernetes", "selector", "tier: alerting", Harmless},
            {"kubernetes", "selector", "app: horns", BreaksPath},
            {"kubernetes", "servicePort", "<free>", Harmless}}; // a headless Service does not map ports
    }

    static Texts makeFiles(const std::string& platform, const std::string& slot, const std::string& value)
    {
        std::mt19937 random(qEnvironmentVariable("HALAB_SEED", "1").toUInt());
        auto [files, values] = test::addressed::makePairTemplate(platform);
        unsigned port = 10000;
        for (const char* name : {"web", "gossip", "firstPublished", "secondPublished", "pagerPublished", "free"})
            values[name] = std::to_string(port += 1 + random() % 3000);
        const auto mistype = [&](std::string host) {
            const std::size_t at = platform == "debian" ? host.size() - 1 : random() % host.find('-');
            return host.insert(at, 1, host[at]);
        };
        values["mistypedFirst"] = mistype(values.at("first"));
        values["mistypedSecond"] = mistype(values.at("second"));
        values.at(slot) = value;
        for (auto& [path, text] : files)
            text = test::addressed::fillSlots(text, values);
        return files;
    }

    /// Drills the deployment without a failure, which is enough to use each address.
    static drill::DrillReport drillBaseline(const deploy::DeploymentInput& deployment)
    {
        auto input = verdict::makeDrillInput(deployment);
        if (!input)
            return {};
        verdict::DeploymentDrill runner(std::move(*input),
            {.simultaneousFailures = 0,
                .promises = {drill::DrillPromise::Notified, drill::DrillPromise::Once},
                .isBrief = true,
                .cores = 1});
        runner.finish({}, {});
        return runner.result().report;
    }

private Q_SLOTS:
    void passesOnlyHarmlessChanges_data()
    {
        QTest::addColumn<QString>("platform");
        QTest::addColumn<QString>("slot");
        QTest::addColumn<QString>("value");
        QTest::addColumn<bool>("isHarmless");
        for (const Change& change : listChanges())
            for (const QString& platform : QString(change.platforms).split(u' '))
                if (test::isRowSampled())
                    QTest::addRow("%s %s=%s", qPrintable(platform), change.slot, change.value)
                        << platform << change.slot << change.value << (change.effect == Effect::Harmless);
    }
    void passesOnlyHarmlessChanges()
    {
        QFETCH(const QString, platform);
        QFETCH(const QString, slot);
        QFETCH(const QString, value);
        QFETCH(const bool, isHarmless);
        const auto deployment =
            deploy::readDeployment(makeFiles(platform.toStdString(), slot.toStdString(), value.toStdString()));
        const drill::DrillReport report = drillBaseline(deployment);
        for (const lint::CheckFinding& finding : lint::checkDeployment(deployment))
            QVERIFY2(!isHarmless || finding.severity != lint::Severity::Error, finding.message.c_str());
        QVERIFY2((report.outcome == Outcome::NothingFound) == isHarmless, report.headline.c_str());
    }
};

HALAB_TEST(AddressChangesTest, "address_changes")
#include "address_changes_test.moc"
