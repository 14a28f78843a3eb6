// Tests that the table of node kinds is complete. Other code iterates over it, so a kind without an entry would be
// silently ignored.

#include "cluster/nodes/kinds.h"
#include "support/registry.h"

#include <QTest>

#include <set>
#include <utility>

using namespace halab::lab;

namespace {

/// Returns whether `kind` is a declared enumerator. This relies on __PRETTY_FUNCTION__, which shows an undeclared value
/// as a cast, such as "(NodeKind)7".
template <NodeKind kind> constexpr bool isNamedKind()
{
    return !std::string_view(__PRETTY_FUNCTION__).contains("NodeKind)");
}

/// Returns the declared NodeKind enumerators among `numbers`.
template <int... numbers> std::set<NodeKind> namedKinds(std::integer_sequence<int, numbers...> /*numbers*/)
{
    std::set<NodeKind> out;
    ((isNamedKind<NodeKind(numbers)>() ? void(out.insert(NodeKind(numbers))) : void()), ...);
    return out;
}

} // namespace

class KindsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void everyEnumeratorHasOneEntry()
    {
        constexpr int valuesToProbe = 64; // more than there will ever be kinds
        const auto tableKinds = allNodeKinds();
        QCOMPARE(std::set<NodeKind>(tableKinds.begin(), tableKinds.end()),
            namedKinds(std::make_integer_sequence<int, valuesToProbe>()));
        QCOMPARE(tableKinds.size(), namedKinds(std::make_integer_sequence<int, valuesToProbe>()).size());
    }

    void eachEntryIsComplete()
    {
        std::set<std::string_view> words, names;
        for (const auto& info : kinds()) {
            const auto* word = info.keyword.data();
            QVERIFY(!info.keyword.empty() && words.insert(info.keyword).second);
            QVERIFY2(!info.displayName.empty(), word);
            QVERIFY2(!info.firstNodeName.empty() && names.insert(info.firstNodeName).second, word);
            QVERIFY2(info.webPort != 0 && info.readyPath && *info.readyPath == '/', word);
            if (!info.flags || !info.createNode || !info.validateArguments)
                QFAIL(word);
            QVERIFY2(info.validateArguments({}).has_value(), word);
            QVERIFY2(!info.flags().empty(), word);
            QCOMPARE(kindNamed(info.keyword), &info);
            QCOMPARE(&kindOf(info.kind), &info);
        }
        QVERIFY(!kindNamed("nobody"));
    }

    /// `targetFlag` names the command-line flag that gives a program its Alertmanager addresses. Each node kind that
    /// has such a flag must accept it.
    void programAcceptsItsTargetFlag()
    {
        QVERIFY(!kindOf(NodeKind::Balancer).targetFlag.empty());
        for (const auto& info : kinds())
            if (!info.targetFlag.empty())
                QVERIFY2(info.validateArguments({"--" + std::string(info.targetFlag) + "=alertmanager-1:9093"}),
                    info.keyword.data());
    }
};

HALAB_TEST(KindsTest, "kinds")

#include "kinds_test.moc"
