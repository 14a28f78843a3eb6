// Tests that the table of node kinds is complete. Other code iterates over it, so a kind without an entry would be
// silently ignored.

#include "cluster/nodes/kinds.h"
#include "support/registry.h"

#include <QTest>

#include <set>
#include <utility>

using namespace halab::lab;

namespace {

/// Returns whether `kind` is a declared enumerator. The compiler prints other values as "(NodeKind)7".
template <NodeKind kind> constexpr bool isNamedKind()
{
    return std::string_view(__PRETTY_FUNCTION__).find("NodeKind)") == std::string_view::npos;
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
    void eachValueHasOneEntry()
    {
        constexpr int more = 64; // more than there will ever be kinds
        const auto all = everyKind();
        QCOMPARE(std::set<NodeKind>(all.begin(), all.end()), namedKinds(std::make_integer_sequence<int, more>()));
        QCOMPARE(all.size(), namedKinds(std::make_integer_sequence<int, more>()).size());
    }

    void eachEntryIsComplete()
    {
        std::set<std::string_view> words, names;
        for (const auto& info : kinds()) {
            const auto* word = info.word.data();
            QVERIFY(!info.word.empty() && words.insert(info.word).second);
            QVERIFY2(!info.program.empty(), word);
            QVERIFY2(!info.firstName.empty() && names.insert(info.firstName).second, word);
            QVERIFY2(info.webPort != 0 && info.readyPath && *info.readyPath == '/', word);
            if (!info.flags || !info.make || !info.check)
                QFAIL(word);
            QVERIFY2(info.check({}).has_value(), word);
            QVERIFY2(!info.flags().empty(), word);
            QCOMPARE(kindNamed(info.word), &info);
            QCOMPARE(&kindOf(info.kind), &info);
        }
        QVERIFY(!kindNamed("nobody"));
    }

    /// The target flag is the one that lists the Alertmanagers.
    void eachTargetFlagIsThere()
    {
        for (const auto& info : kinds())
            if (!info.targetFlag.empty())
                QVERIFY2(info.check({"--" + std::string(info.targetFlag) + "=alertmanager-1:9093"}), info.word.data());
    }
};

HALAB_TEST(KindsTest, "kinds")

#include "kinds_test.moc"
