// Tests whether disruption budgets allow the eviction of the first of three pods.

#include "kubernetes/budget.h"
#include "support/registry.h"

class EvictionTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void evictionRespectsDisruptionBudgets()
    {
        using namespace halab::k8s;
        const Labels labels{{"app", "am"}};
        const auto minAvailable = [&](PodDisruptionBudget::Amount amount, const char* nameSpace = "home") {
            PodDisruptionBudget budget;
            budget.nameSpace = nameSpace;
            budget.selector = KubernetesSelector::fromLabels(labels);
            budget.minAvailable = amount;
            return budget;
        };
        struct EvictionCase {
            const char* name;
            std::vector<PodDisruptionBudget> budgets;
            std::vector<std::size_t> unreadyPods;
            bool isAllowed;
        };
        const std::vector<EvictionCase> cases{
            {"no budget", {}, {1, 2}, true},
            {"one to spare", {minAvailable({2})}, {}, true},
            {"none to spare", {minAvailable({3})}, {}, false},
            {"another pod is unready", {minAvailable({2})}, {1}, false},
            {"the pod itself is unready", {minAvailable({2})}, {0}, true},
            {"the budget is already violated", {minAvailable({2})}, {0, 1}, false},
            {"66% is two pods", {minAvailable({66, true})}, {}, true},
            {"67% is three pods", {minAvailable({67, true})}, {}, false},
            {"two budgets", {minAvailable({1}), minAvailable({1})}, {}, false},
            {"another namespace", {minAvailable({3}, "away")}, {}, true},
        };
        for (const EvictionCase& row : cases) {
            std::vector<Pod> pods(3, Pod{.nameSpace = "home", .labels = labels});
            for (const std::size_t index : row.unreadyPods)
                pods[index].isReady = false;
            QVERIFY2(decideEviction(pods.front(), pods, row.budgets).isAllowed == row.isAllowed, row.name);
        }
    }
};

HALAB_TEST(EvictionTest, "eviction")

#include "eviction_test.moc"
