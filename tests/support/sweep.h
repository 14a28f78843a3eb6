#pragma once

// Selects the rows of a sweep, which is a slow test function with a row for each lab or for each of many cases.
//
// test.sh sets HALAB_SAMPLE, with which a sweep takes the main path, or a sample of its cases. Without the variable, as
// with `./test.sh --thorough` or in a program that is started by hand, a sweep has all its rows.

#include "exercise/lab_part.h"

#include <QDir>
#include <QHash>
#include <QTest>

#include <ranges>
#include <utility>

namespace halab::test {

inline constexpr int sampleStride = 3;

/// Returns false if sweeps take a sample. A short table chooses its own.
inline bool isWholeSweep() { return !qEnvironmentVariableIsSet("HALAB_SAMPLE"); }

/// Counts one more row of the current test function. Returns true for every `stride`th row, starting with the first,
/// and for all rows of a whole sweep.
inline bool isRowSampled(int stride = sampleStride)
{
    static QHash<QByteArray, int> rowCounts;
    return rowCounts[QTest::currentTestFunction()]++ % stride == 0 || isWholeSweep();
}

/// Returns every third of `cases`, starting with the first, or all of them in a whole sweep.
template <typename Cases> auto sampleOf(Cases&& cases)
{
    return std::forward<Cases>(cases) | std::views::stride(isWholeSweep() ? 1 : sampleStride);
}

/// Adds a row to a table of slow cases. A sample has every third row, starting with the first.
template <typename... Values> void addSampledRow(const QString& name, const Values&... values)
{
    if (isRowSampled())
        (QTest::newRow(qPrintable(name)) << ... << values);
}

inline QString courseFolder() { return qEnvironmentVariable("HALAB_SOURCE_DIR", ".") + "/labs"; }

/// Returns the folder names of the exercises and challenges. A lab with incidents has tests of its own.
inline QStringList guidedLabs()
{
    const QDir labs(courseFolder());
    auto names = labs.entryList(QDir::Dirs | QDir::NoDotAndDotDot);
    names.removeIf([&](const QString& name) { return labs.exists(name + "/causes"); });
    return names;
}

/// Adds the column "lab", and a row with the folder of each of guidedLabs().
inline void addGuidedLabRows()
{
    QTest::addColumn<QString>("lab");
    for (const QString& name : guidedLabs())
        QTest::newRow(qPrintable(name)) << courseFolder() + u'/' + name;
}

/// Returns the folder names of the main path. lab.lab_parts compares them with the course, which is slow to load.
inline QStringList mainPathLabs()
{
    return {"why-two", "silence-sync", "lose-one-prometheus", "three-ways-to-leave", "page-twice", "tell-every-one",
        "one-label-too-many", "watchdog", "lose-an-alert", "split-brain", "two-histories", "false-all-clear",
        "build-a-pair"};
}

/// Returns true for the workshop's two exercises. Their goals are parts of their own.
inline bool isWorkshopLab(const QString& name) { return name == u"silence-sync" || name == u"lose-one-prometheus"; }

/// Returns the folder names of the labs that a sweep takes.
inline QStringList sweptLabs() { return isWholeSweep() ? guidedLabs() : mainPathLabs(); }

/// One version of a lab of the course.
struct LabVersion {
    QString name;
    halab::lab::LabPart part = halab::lab::LabPart::Long;

    QString folder() const { return courseFolder() + u'/' + name; }
    /// Returns the name of its row, such as "watchdog/short".
    QByteArray rowName() const { return name.toUtf8() + '/' + labPartName(part).data(); }
};

/// Returns the main path as students get it. A whole sweep adds the long version of every lab.
inline QList<LabVersion> sweptVersions()
{
    using enum halab::lab::LabPart;
    QList<LabVersion> out;
    for (const QString& name : mainPathLabs()) {
        out.append({name, Short});
        if (isWorkshopLab(name))
            out.append({name, Goal});
    }
    for (const QString& name : isWholeSweep() ? guidedLabs() : QStringList())
        out.append({name, Long});
    return out;
}

/// Adds the column "version", and a row for each of sweptVersions().
inline void addSweptLabRows()
{
    QTest::addColumn<LabVersion>("version");
    for (const LabVersion& version : sweptVersions())
        QTest::newRow(version.rowName().constData()) << version;
}

} // namespace halab::test
