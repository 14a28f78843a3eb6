// Generates designs through the forms, and compares their table, their REPORT.md and their test.sh with the real
// amtool. HALAB_SEEDS is the number of designs.

#include "base/edit/yaml_nodes.h"
#include "base/i18n.h"
#include "base/text.h"
#include "base/yaml_access.h"
#include "base/yaml_writer.h"
#include "cluster/design/timing_preset.h"
#include "convert/routing_texts.h"
#include "oracle/processes.h"
#include "settings/alertmanager_setup.h"
#include "support/design_texts.h"
#include "support/registry.h"

#include <random>

using namespace halab;

class RoutesOracleTest : public QObject {
    Q_OBJECT

    using Names = std::set<std::string>;
    using AlertLabels = std::map<std::string, std::string>;

    /// What the generator knows, without the product's evaluation.
    struct Plan {
        lab::ClusterDesign design;
        std::vector<AlertLabels> alerts;
        Names receivers{"team", "on-call", "heartbeat"};
    };

    std::mt19937 m_random;

    std::string pick(const std::vector<std::string>& values) { return values[m_random() % values.size()]; }

    static QString toolNamed(const char* name) { return test::upstreamReleasesDir() + "/sid/usr/bin/" + name; }

    static QString readText(const QString& path)
    {
        QFile file(path);
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QString();
    }

    static void applyForm(Plan& plan, const std::string& edit)
    {
        if (const auto result = applyDesignEdit(plan.design, test::parseFormEdit(edit.c_str())); !result)
            qFatal("%s: %s", edit.c_str(), result.error().toString().c_str());
    }

    /// Adds jobs whose names do not show their exporters. Returns the labels of their targets, by the exporter.
    std::multimap<std::string, AlertLabels> addJobs(Plan& plan)
    {
        std::multimap<std::string, AlertLabels> out;
        for (const std::string job : {"edge", "store", "till"}) {
            const std::string exporter = job == "edge" ? "node" : pick({"node", "node", "postgres", "other"}),
                              team = pick({"web", "db", "ops"}), env = pick({"prod", "test"});
            const bool isChosen = exporter == "other" || m_random() % 2 == 0;
            const std::string port = isChosen ? pick({"8080", "9100"}) : exporter == "node" ? "9100" : "9187";
            std::string addresses;
            for (std::size_t i = 1 + m_random() % 2; i > 0; --i) {
                const std::string address = formatText("%1%2.example.org:%3", {job, std::to_string(i), port});
                addresses += address + " ";
                out.emplace(exporter, AlertLabels{{"job", job}, {"instance", address}, {"team", team}, {"env", env}});
            }
            applyForm(plan,
                formatText("targets +;name=%1;addresses=%2;labels=team=%3,env=%4;exporter=%5",
                    {job, addresses, team, env, isChosen ? exporter : ""}));
        }
        return out;
    }

    Plan makePlan()
    {
        Plan plan;
        plan.design.title = "shop";
        for (const lab::DesignEdit& edit : test::companyDesignEdits())
            if (edit.part != "targets" && edit.part != "rule" && !applyDesignEdit(plan.design, edit))
                qFatal("cannot build the servers");
        const auto targets = addJobs(plan);
        for (const auto& [rule, expression, exporter] :
            std::vector<std::array<std::string, 3>>{{"Busy", "node_load1 > 9", "node"},
                {"DatabaseDown", "pg_up == 0", "postgres"}, {"Gone", "up == 0", ""}}) {
            if (!exporter.empty() && !targets.contains(exporter))
                continue;
            const std::string severity = pick({"critical", "warning"}), tier = pick({"front", "back"});
            applyForm(plan,
                formatText(
                    "rule +;name=%1;expression=%2;severity=%3;labels=tier=%4", {rule, expression, severity, tier}));
            for (auto [program, labels] : targets)
                if (exporter.empty() || program == exporter) {
                    labels.insert({{"alertname", rule}, {"severity", severity}, {"tier", tier}, {"cluster", "shop"}});
                    plan.alerts.push_back(labels);
                }
        }
        for (const std::string receiver : {"red", "green", "blue"}) {
            plan.receivers.insert(receiver);
            applyForm(plan,
                formatText("receiver +;name=%1;service=slack;routing=%2;matchers=%3",
                    {receiver, pick({"instead", "instead", "as-well"}),
                        pick({"team=web", "team=db", "team=~db|ops", "env=test", "env=prod,tier=front", "job=store",
                            "severity=warning,team=ops"})}));
        }
        return plan;
    }

    static QByteArray askAmtool(const QString& config, const AlertLabels& labels)
    {
        QStringList arguments{"config", "routes", "test", "--config.file=" + config};
        for (const auto& [name, value] : labels)
            arguments << formatText("%1=\"%2\"", {name, value}).c_str();
        return test::run(toolNamed("amtool"), arguments).out.trimmed();
    }

    /// Returns the receivers of the rows whose text names the alert's rule, alone or with its job.
    static Names readTable(const exports::AlertRouting& routing, const AlertLabels& alert, bool doReceiversDiffer)
    {
        const auto arrivals = convert::listArrivals(routing);
        Names out;
        for (std::size_t row = 0; row < arrivals.size(); ++row)
            for (const QString& part :
                QString::fromStdString(convert::describeAlerts(routing, arrivals[row], SIZE_MAX)).split(u';')) {
                const bool namesJob = part.contains(" of the job")
                    ? part.contains(alert.at("job").c_str())
                    : part.endsWith(" of all jobs") || !doReceiversDiffer;
                if (part.contains(alert.at("alertname").c_str()) && namesJob)
                    out.insert((part.contains("perhaps") ? "perhaps " : "") + routing.rows[row].receiver);
            }
        return out;
    }

    /// Returns the receivers of the sentences that name the alert's job, or no job.
    static Names readReport(const QString& report, const Plan& plan, const AlertLabels& alert)
    {
        const auto code = [](const std::string& name) { return QString::fromStdString("`" + name + "`"); };
        Names out;
        for (const QString& sentence :
            report.split(u'\n').filter(code(alert.at("alertname"))).filter("notifies").join(u' ').split(". "))
            for (const std::string& receiver : plan.receivers)
                if (sentence.contains(code(receiver)) &&
                    (!sentence.contains("For the job") || sentence.contains(code(alert.at("job")))))
                    out.insert(receiver);
        return out;
    }

    /// Changes one route. A new matcher reads any label of `alert`, also one that no route has read so far.
    void changeRoute(yaml::Node& root, const AlertLabels& alert)
    {
        auto& routes = ensureMember(ensureMember(root, "route"), "routes").items;
        const auto label = std::next(alert.begin(), std::ptrdiff_t(m_random() % alert.size()));
        const auto makeMatcher = [&](const char* type) { return label->first + type + '"' + label->second + '"'; };
        const auto route = routes.begin() + std::ptrdiff_t(m_random() % routes.size());
        const std::string kind =
            pick({"add", "add", "add", "narrow", "narrow", "remove", "raise", "continue", "receiver"});
        if (kind == "add")
            routes.insert(
                route, yaml::parseResolvedYaml("{receiver: heartbeat, matchers: ['" + makeMatcher("=") + "']}"));
        else if (auto matchers = itemsOf(&*route, "matchers"); kind == "narrow") {
            matchers.push_back(yaml::makeStringNode(makeMatcher("!=")));
            ensureMember(*route, "matchers") = yaml::makeListNode(matchers);
        } else if (kind == "remove")
            routes.erase(route);
        else if (kind == "raise")
            std::rotate(routes.begin(), route, route + 1);
        else if (kind == "continue")
            ensureMember(*route, "continue") =
                yaml::parseResolvedYaml(memberText(&*route, "continue") == "true" ? "false" : "true");
        else
            setScalar(ensureMember(*route, "receiver"), pick({"red", "team"}));
    }

    /// Returns an alert that the change seems to move, or nullptr. It only saves starting amtool for each alert.
    static const AlertLabels* findMovedAlert(const Plan& plan, const yaml::Node& before, const yaml::Node& after)
    {
        const auto receiversOf = [](const deploy::AlertmanagerSetup& setup, const AlertLabels& alert) {
            return joined(setup.matchingRoutes(alert), ",", [](const auto* route) { return route->receiver.value; });
        };
        const auto first = deploy::readRoutes(before), second = deploy::readRoutes(after);
        const auto found = std::ranges::find_if(plan.alerts,
            [&](const AlertLabels& alert) { return receiversOf(first, alert) != receiversOf(second, alert); });
        return found == plan.alerts.end() ? nullptr : &*found;
    }

    static test::Ran exportPlan(const Plan& plan, const QTemporaryDir& folder)
    {
        for (const auto& [path, text] : generateDesignFiles(plan.design, lab::TimingPreset({}))) {
            const QString file = folder.filePath(("in/" + path).c_str());
            QDir().mkpath(QFileInfo(file).path());
            test::writeFile(file, text.c_str());
        }
        return test::run(test::ourProgram(),
            {"export", folder.filePath("in"), "--target=compose", "--no-trial", "--output=" + folder.filePath("out")});
    }

private Q_SLOTS:
    void tableReportAndTestsAgreeWithAmtool()
    {
        if (!QFile::exists(toolNamed("amtool")))
            QSKIP("the upstream programs are not installed");
        constexpr int changesPerDesign = 10;
        const unsigned seeds = qEnvironmentVariable("HALAB_SEEDS", "3").toUInt();
        std::size_t compared = 0, moved = 0;
        std::map<std::string, std::vector<std::string>> failures;
        for (unsigned seed = 1; seed <= seeds; ++seed) {
            m_random.seed(seed);
            const Plan plan = makePlan();
            const QTemporaryDir folder;
            const auto exported = exportPlan(plan, folder);
            QVERIFY2(exported.code == 0, (exported.out + exported.err).constData());
            const QString config = folder.filePath("out/conf/alertmanager.yml"),
                          report = readText(folder.filePath("out/REPORT.md"));
            const auto runTests = [&](const QString& promtool) {
                return test::run(
                    "env", {"PROMTOOL=" + promtool, "AMTOOL=" + toolNamed("amtool"), folder.filePath("out/test.sh")});
            };
            const auto untouched = runTests(toolNamed("promtool"));
            QVERIFY2(untouched.code == 0, (untouched.out + untouched.err).constData());
            const auto expect = [&](bool isRight, const char* place, const AlertLabels& alert,
                                    const std::string& detail) {
                if (!isRight)
                    failures[place].push_back(formatText("seed %1, %2 of %3: %4",
                        {std::to_string(seed), alert.at("alertname"), alert.at("instance"), detail}));
            };

            std::map<AlertLabels, QByteArray> answers;
            std::map<std::string, std::set<QByteArray>> answersByRule;
            for (const AlertLabels& alert : plan.alerts)
                answersByRule[alert.at("alertname")].insert(answers[alert] = askAmtool(config, alert));
            const auto routing = convert::evaluateRouting(plan.design);
            for (const auto& [alert, answer] : answers) {
                const auto names = splitAt(answer.toStdString(), ',');
                const Names real(names.begin(), names.end()),
                    table = readTable(routing, alert, answersByRule[alert.at("alertname")].size() > 1),
                    reported = readReport(report, plan, alert);
                expect(table == real, "table", alert, joined(table) + " instead of " + joined(real));
                expect(reported == real, "REPORT.md", alert, joined(reported) + " instead of " + joined(real));
                ++compared;
            }

            const yaml::Node original = yaml::parseResolvedYaml(readText(config).toStdString());
            for (int i = 0; i < changesPerDesign; ++i) {
                yaml::Node changed = original;
                changeRoute(changed, plan.alerts[m_random() % plan.alerts.size()]);
                const AlertLabels* alert = findMovedAlert(plan, original, changed);
                if (alert == nullptr)
                    continue;
                test::writeFile(config, formatYaml(changed).c_str());
                QVERIFY(askAmtool(config, *alert) != answers.at(*alert));
                const auto result = runTests("true"); // the rules have not changed
                expect(result.code == 1 && result.err.contains("should go to"), "test.sh", *alert,
                    formatFlowYaml(*memberAt(&changed, "route.routes")));
                ++moved;
            }
        }
        qInfo("%zu alerts were compared, and %zu changes moved one", compared, moved);
        for (const auto& [place, texts] : failures)
            qWarning("%s is wrong in %zu cases, such as %s", place.c_str(), texts.size(), texts.front().c_str());
        QVERIFY(failures.empty());
        QVERIFY(moved >= std::size_t{3} * seeds);
    }
};

HALAB_TEST(RoutesOracleTest, "routes_oracle")
#include "routes_oracle_test.moc"
