// Gives random sets of resources to the real prometheus-operator, and compares the flags and configurations that it
// generates with those that HA Lab reads from the same resources. They may differ only where HA Lab says so. See
// operator_oracle.sh. lint.outside_tools keeps what this has taught, and needs no other program.

#include "base/base64.h"
#include "base/compression.h"
#include "base/durations.h"
#include "base/json.h"
#include "deploy/operator_sets.h"
#include "deploy/setups.h"
#include "export/export_support.h"
#include "lint/linter.h"
#include "oracle/processes.h"
#include "settings/yaml_values.h"
#include "support/registry.h"

#include <set>

using namespace halab;
using namespace halab::deploy;

class OperatorOracleTest : public QObject {
    Q_OBJECT

    /// Statements about one server, such as "flag web.route-prefix=/". Empty if the operator does not run it.
    using Facts = std::set<std::string>;

    std::map<std::string, std::string> m_sets; ///< By namespace.
    std::map<std::string, json::Value> m_objects; ///< By "namespace/kind/name".
    int m_equalCount = 0, m_gapCount = 0;

    const json::Value& object(const std::string& set, const std::string& kindAndName)
    {
        return m_objects[set + "/" + kindAndName];
    }

    SourceDocument unpackSecret(const std::string& set, const std::string& name, const std::string& key)
    {
        const auto bytes = base64Decode(object(set, "Secret/" + name)["data"][key + ".gz"].text());
        return makeDocument(gunzip(bytes.value_or(""), 1'000'000).value_or(""), {});
    }

    static void addFlag(const std::string& name, const std::string& value, Facts& out)
    {
        if (name == "enable-feature") {
            for (const std::string& feature : splitAt(value, ','))
                out.insert("feature " + feature);
        } else if (name != "config.file" && !name.starts_with("web.console.") &&
            name + value != "web.listen-address:9093") {
            out.insert("flag " + name + "=" + value);
        }
    }

    Facts realFlags(const std::string& set, const std::string& program)
    {
        Facts out;
        const json::Value& pod = object(set, "StatefulSet/" + program + "-main")["spec"]["template"]["spec"];
        const json::Value& arguments = pod["containers"].at(0)["args"];
        for (std::size_t i = 0; i < arguments.size(); ++i) {
            const std::string flag = arguments.at(i).text().substr(2);
            const auto at = flag.find('=');
            addFlag(flag.substr(0, at), at == std::string::npos ? "" : flag.substr(at + 1), out);
        }
        return out;
    }

    static Facts ourFlags(const DeployedServer& server)
    {
        Facts out;
        for (const ServerFlag& flag : server.flags)
            addFlag(flag.name, flag.value.value, out);
        return out;
    }

    static void addPrometheusFacts(const PrometheusSetup& setup, Facts& out)
    {
        out.insert(
            "intervals " + formatDuration(setup.scrapeInterval) + " " + formatDuration(setup.evaluationInterval));
        for (auto [name, label] : setup.externalLabels) {
            replaceAll(label.value, "$(POD_NAME)", "prometheus-main-0");
            out.insert("label " + name + "=" + label.value);
        }
        for (const std::string name : {"prometheus_replica", "replica", "site"}) {
            const auto drops = [&](const prometheus::RelabelConfig& rule) { return rule.regex.matches(name); };
            if (std::ranges::any_of(setup.alertRelabelling, drops))
                out.insert("drops " + name);
        }
        for (const AlertmanagerTargets& targets : setup.alertmanagers)
            out.insert("sends " + targets.scheme + " " + (targets.pathPrefix.empty() ? "/" : targets.pathPrefix));
        for (const ScrapeJob& job : setup.jobs) {
            const auto segments = splitAt(job.name.value, '/'); // the operator's are KIND/NAMESPACE/NAME
            out.insert("job " + segments.at(segments.size() > 2 ? 2 : 0) + " " +
                formatDuration(job.interval.value_or(setup.scrapeInterval)));
        }
        for (const AlertRule& alert : setup.alerts)
            out.insert("alert " + alert.name.value + " " + formatDuration(alert.forDuration.value_or(Duration{})));
    }

    static void addRouteFacts(
        const AlertmanagerSetup& setup, const DeployedRoute& route, const std::string& path, Facts& out)
    {
        Facts parts(route.groupBy.begin(), route.groupBy.end());
        for (const model::Matcher& matcher : route.matchers)
            parts.insert(matcher.toString());
        if (const DeployedReceiver* receiver = setup.receiver(route.receiver.value))
            for (const DeployedIntegration& integration : receiver->integrations)
                parts.insert(integration.type);
        out.insert(path + " " + route.receiver.value + " " + joined(parts) + (route.continues ? " continue " : " ") +
            joined(std::array{route.groupWait, route.groupInterval, route.repeatInterval}, " ",
                [](Duration time) { return formatDuration(time); }));
        for (std::size_t i = 0; i < route.routes.size(); ++i)
            addRouteFacts(setup, route.routes[i], path + "." + std::to_string(i), out);
    }

    /// Returns the matchers of one side of an inhibit rule, whichever of the three keys holds them.
    static std::string describeInhibitSide(const yaml::Node& rule, const std::string& side)
    {
        Facts out;
        for (const yaml::Node& matcher : itemsOf(memberOf(&rule, side + "_matchers")))
            out.insert(matcher.scalar);
        for (const auto& [key, operation] : {std::pair("_match", "="), std::pair("_match_re", "=~")})
            for (const auto& [name, value] : stringMapOf(memberOf(&rule, side + key)))
                out.insert(name + operation + '"' + value + '"');
        return joined(out);
    }

    static void addAlertmanagerFacts(const SourceDocument& configuration, Facts& out)
    {
        if (!configuration.root)
            return;
        const AlertmanagerSetup setup = readAlertmanagerSetup(configuration);
        addRouteFacts(setup, setup.route, "route", out);
        for (const yaml::Node& rule : itemsOf(memberOf(configuration.root.get(), "inhibit_rules")))
            out.insert("inhibits " + describeInhibitSide(rule, "source") + " > " + describeInhibitSide(rule, "target"));
    }

    Facts realPrometheus(const std::string& set)
    {
        Facts out = realFlags(set, "prometheus");
        const SourceDocument configuration = unpackSecret(set, "prometheus-main", "prometheus.yaml");
        if (out.empty() || !configuration.root || configuration.root->members.empty())
            return {};
        PrometheusSetup setup = readPrometheusSetup(configuration);
        if (const auto* files = object(set, "ConfigMap/prometheus-main-rulefiles-0")["data"].object())
            for (const auto& [name, text] : *files)
                addRules(*makeDocument(text.text(), {}).root, name, setup);
        addPrometheusFacts(setup, out);
        return out;
    }

    static Facts ourPrometheus(const Deployment& deployment, const DeployedServer& server)
    {
        if (std::ranges::contains(
                deployment.ignoredSettings, IgnoredSetting::Reason::NoScrapeSelector, &IgnoredSetting::reason))
            return {};
        Facts out = ourFlags(server);
        addPrometheusFacts(*server.prometheus, out);
        return out;
    }

    /// Removes the flags that have no effect while gossip is switched off.
    static Facts withoutIdleFlags(Facts facts)
    {
        if (facts.contains("flag cluster.listen-address="))
            std::erase_if(facts, [](const std::string& fact) {
                return fact.starts_with("flag cluster.peer=") || fact.starts_with("flag cluster.advertise-address=");
            });
        return facts;
    }

    void compare(const DeploymentInput& input, const DeployedServer& server, const Facts& ours, const Facts& real)
    {
        const Deployment& deployment = input.deployment;
        std::vector<std::string> differences;
        for (const std::string& fact : ours)
            if (!real.contains(fact))
                differences.push_back("only ours: " + fact);
        for (const std::string& fact : real)
            if (!ours.contains(fact))
                differences.push_back("only real: " + fact);
        const bool hasGap = std::ranges::any_of(gapsOf(deployment, server), [&](const Gap& gap) {
            const bool isAboutFiles = gap.aspect == ServerAspect::Configuration || gap.impact.has_value();
            return isAboutFiles && impactOf(gap, server.kind) == AlertingImpact::Delivery;
        });
        ++(differences.empty() ? m_equalCount : m_gapCount);
        // The operator skips a PrometheusRule with an invalid rule. HA Lab reports that rule as an error.
        const bool isAboutInvalidRule =
            std::ranges::all_of(
                differences, [](const std::string& text) { return text.starts_with("only ours: alert"); }) &&
            std::ranges::contains(lint::checkDeployment(input), "file-refused", &lint::CheckFinding::rule);
        QVERIFY2(differences.empty() || hasGap || isAboutInvalidRule, ("\n" + joined(differences, "\n")).c_str());
    }

private Q_SLOTS:
    void initTestCase()
    {
        const QString programs = test::upstreamReleasesDir() + "/kubernetes/bin";
        const QString program = qEnvironmentVariable("HALAB_OPERATOR"), chart = qEnvironmentVariable("HALAB_CHART");
        if (program.isEmpty())
            QSKIP("no operator: set HALAB_OPERATOR to the program of prometheus-operator");
        if (chart.isEmpty())
            QSKIP("no chart: set HALAB_CHART to the folder of the chart kube-prometheus-stack");
        if (!QFile::exists(programs + "/kube-apiserver"))
            QSKIP("no Kubernetes control plane");
        const int firstSeed = qEnvironmentVariable("HALAB_SEED", "1").toInt();
        std::string all;
        for (int i = 0; i < qEnvironmentVariable("HALAB_CASES", "200").toInt(); ++i) {
            const std::string name = "seed-" + std::to_string(firstSeed + i);
            all += m_sets[name] = test::OperatorSetGenerator(name, static_cast<unsigned>(firstSeed + i)).generate();
        }
        const QTemporaryDir temporary;
        const QString folder = temporary.path();
        test::writeTexts({{"sets.yaml", all}}, folder);
        QFile file(folder + "/generated.json");
        const auto result = test::run("env",
            {"NODES=0", test::sourceFolder() + "/tests/support/control_plane.sh", programs,
                test::sourceFolder() + "/tests/deployments/deploy/operator_oracle.sh", folder, chart, program},
            14 * test::hangLimit);
        QVERIFY2(result.code == 0, result.err.right(900).constData());
        QVERIFY(file.open(QIODevice::ReadOnly));
        const json::Value list = json::parse(file.readAll().toStdString()).value();
        for (const json::Value& item : *list["items"].array())
            m_objects[item["metadata"]["namespace"].text() + "/" + item["kind"].text() + "/" +
                item["metadata"]["name"].text()] = item;
    }

    void readsWhatTheOperatorGenerates_data()
    {
        QTest::addColumn<QString>("set");
        QTest::addColumn<bool>("isPrometheus");
        for (const auto& [name, text] : m_sets) {
            QTest::addRow("%s prometheus", name.c_str()) << name.c_str() << true;
            QTest::addRow("%s alertmanager", name.c_str()) << name.c_str() << false;
        }
    }
    void readsWhatTheOperatorGenerates()
    {
        QFETCH(const QString, set);
        QFETCH(const bool, isPrometheus);
        const std::string name = set.toStdString();
        const DeploymentInput input = readDeployment({{"set.yaml", m_sets.at(name)}});
        const Deployment& deployment = input.deployment;
        const DeployedServer& server =
            *deployment.serversOfKind(isPrometheus ? ServerKind::Prometheus : ServerKind::Alertmanager).at(0);
        if (isPrometheus)
            return compare(input, server, ourPrometheus(deployment, server), realPrometheus(name));
        Facts ours = ourFlags(server), real = realFlags(name, "alertmanager");
        const auto& files = server.operatorGeneratedFiles.empty() ? server.files : server.operatorGeneratedFiles;
        addAlertmanagerFacts(files.back().document, ours);
        addAlertmanagerFacts(unpackSecret(name, "alertmanager-main-generated", "alertmanager.yaml"), real);
        compare(input, server, withoutIdleFlags(ours), withoutIdleFlags(real));
    }

    void cleanupTestCase() const
    {
        qInfo("%d servers are equal, and %d differ", m_equalCount, m_gapCount);
        QVERIFY(m_gapCount * 4 <= m_equalCount);
    }
};

HALAB_TEST(OperatorOracleTest, "operator_oracle")
#include "operator_oracle_test.moc"
