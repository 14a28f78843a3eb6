#include "gui/learn/course/what_next.h"

namespace halab::app {

namespace {

bool isOfLevel(const LabInfo& lab, const QString& level) { return level.isEmpty() || lab.level == level; }

/// Returns the index of the first valid, unfinished course lab at or after `from` that matches the filters, or -1. A
/// skipped challenge is returned only if nothing else is left.
int firstOpen(int from, const QList<LabInfo>& labs, const QList<LabProgress>& progress, const QString& level,
    const QStringList& way)
{
    const auto isChosen = [&](int i) {
        return labs[i].isOfCourse() && isOfLevel(labs[i], level) && (way.isEmpty() || way.contains(labs[i].id));
    };
    int passedOver = -1;
    for (int i = from; i < labs.size(); ++i) {
        if (progress[i].finished || !labs[i].error.isEmpty() || !isChosen(i))
            continue;
        int following = i + 1;
        while (following < labs.size() && !isChosen(following))
            ++following;
        if (!labs[i].isChallenge || !progress.value(following).finished)
            return i;
        passedOver = passedOver < 0 ? i : passedOver;
    }
    return passedOver;
}

int fewestPoints(const QList<LabInfo>& labs, const QList<LabProgress>& progress, const QString& level)
{
    int fewest = -1;
    for (int i = 0; i < labs.size(); ++i)
        if (labs[i].isOfCourse() && labs[i].error.isEmpty() && isOfLevel(labs[i], level))
            if (fewest < 0 || progress[i].score < progress[fewest].score)
                fewest = i;
    return fewest;
}

} // namespace

WhatNext whatNext(const QList<LabInfo>& labs, const QList<LabProgress>& progress, const QString& level,
    const QString& left, const QStringList& way)
{
    bool isNew = true;
    for (int i = 0; i < labs.size(); ++i) {
        const bool isBegun = progress[i].score > 0;
        isNew = isNew && (!labs[i].isOfCourse() || (!isBegun && !progress[i].finished));
        if (isBegun && !progress[i].finished && !left.isEmpty() && labs[i].id == left && labs[i].error.isEmpty())
            return {WhatNext::Why::GoOn, i};
    }
    if (const int next = firstOpen(0, labs, progress, level, way); next >= 0)
        return {isNew ? WhatNext::Why::Begin : WhatNext::Why::Next, next};
    if (const int next = firstOpen(0, labs, progress, {}, {}); next >= 0)
        return {isNew ? WhatNext::Why::Begin : WhatNext::Why::Further, next};
    const int worst = fewestPoints(labs, progress, level);
    const int shown = worst >= 0 ? worst : fewestPoints(labs, progress, {});
    return {shown >= 0 ? WhatNext::Why::Better : WhatNext::Why::Nothing, shown};
}

int nextAfter(int lab, const QList<LabInfo>& labs, const QList<LabProgress>& progress, const QString& level,
    const QStringList& way)
{
    for (int i = lab + 1; lab >= 0 && !labs[lab].isOfCourse() && i < labs.size(); ++i)
        if (labs[i].origin == labs[lab].origin && labs[i].isExercise() && !progress[i].finished)
            return i;
    for (const auto& [wanted, ids] : {std::pair(level, way), std::pair(QString(), QStringList())}) {
        if (const int next = firstOpen(lab + 1, labs, progress, wanted, ids); next >= 0)
            return next;
        if (const int next = firstOpen(0, labs, progress, wanted, ids); next >= 0 && next != lab)
            return next;
    }
    return -1;
}

} // namespace halab::app
