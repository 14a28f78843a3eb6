#pragma once

// Selects the labs or other inputs of a sweep, which is a slow test function with a row for each of them.
//
// test.sh sets HALAB_SAMPLE to the names that every sweep must include (select_tests.sh). Each sweep then adds a fixed
// share of the others. Without the variable, as with `./test.sh --thorough`, a sweep has all its rows.

#include <QDir>
#include <QHash>
#include <QTest>

#include <ranges>
#include <utility>

namespace halab::test {

inline constexpr int sweepShareCount = 12, tableShareCount = 3;

/// Returns false if sweeps take a sample. A short table chooses its own.
inline bool isWholeSweep() { return !qEnvironmentVariableIsSet("HALAB_SAMPLE"); }

/// Returns whether `input` is in the share of `sweep`. This depends only on the two names, so a new lab moves no other.
inline bool isInShare(const QString& input, QByteArrayView sweep)
{
    return (qChecksum(input.toUtf8()) + qChecksum(sweep)) % sweepShareCount == 0;
}

/// Returns whether the current test function takes the input with this name, or in this folder.
inline bool isSwept(const QString& input)
{
    const QString name = input.section(u'/', -1);
    return isWholeSweep() || qEnvironmentVariable("HALAB_SAMPLE").split(u' ').contains(name) ||
        isInShare(name, QTest::currentTestFunction());
}

/// Counts one more row of the current test function, and returns whether the function takes it.
inline bool isRowSampled()
{
    static QHash<QByteArray, int> rowCounts;
    return rowCounts[QTest::currentTestFunction()]++ % tableShareCount == 0 || isWholeSweep();
}

/// Returns every third of `cases`, starting with the first, or all of them in a whole sweep.
template <typename Cases> auto sampleOf(Cases&& cases)
{
    return std::forward<Cases>(cases) | std::views::stride(isWholeSweep() ? 1 : tableShareCount);
}

/// Adds a row to a table of slow cases. A sample has every third row, starting with the first.
template <typename... Values> void addSampledRow(const QString& name, const Values&... values)
{
    if (isRowSampled())
        (QTest::newRow(qPrintable(name)) << ... << values);
}

/// Returns the folder names of the exercises and challenges. A lab with incidents has tests of its own.
inline QStringList guidedLabs()
{
    const QDir labs(qEnvironmentVariable("HALAB_SOURCE_DIR", ".") + "/labs");
    auto names = labs.entryList(QDir::Dirs | QDir::NoDotAndDotDot);
    names.removeIf([&](const QString& name) { return labs.exists(name + "/causes"); });
    return names;
}

/// Returns the folder names of the course's labs that the current test function takes.
inline QStringList sweptLabs()
{
    auto names = guidedLabs();
    names.removeIf([](const QString& name) { return !isSwept(name); });
    return names;
}

/// Adds the column "lab", and a row with the folder of each of sweptLabs().
inline void addSweptLabRows()
{
    QTest::addColumn<QString>("lab");
    for (const QString& name : sweptLabs())
        QTest::newRow(qPrintable(name)) << qEnvironmentVariable("HALAB_SOURCE_DIR", ".") + "/labs/" + name;
}

} // namespace halab::test
