#pragma once

// The answer to "what now?": one exercise of the course.

#include "gui/learn/course/lab_info.h"

#include <QList>

namespace halab::app {

struct WhatNext {
    enum class Why {
        Nothing, ///< there is no exercise
        Begin, ///< nothing was done yet
        GoOn, ///< it was left in the middle
        Next, ///< the first that is not done
        Further, ///< the same, as the chosen level or way is done
        Better, ///< all are done; this one has the fewest points
    };

    Why why = Why::Nothing;
    int lab = -1; ///< its place in the course
};

/// `progress` has one entry a lab. `level` is that of the labs' files; empty: every level. `left` is the lab that was
/// left in the middle, or empty. `way` has the ids of the chosen way; empty: the whole course. A challenge that the
/// student has gone past comes after everything else. A lab that is not of the course is only ever gone on with.
WhatNext whatNext(const QList<LabInfo>& labs, const QList<LabProgress>& progress, const QString& level,
    const QString& left, const QStringList& way = {});

/// The exercise to open after `lab`: the next one of the level or way that is not done, then one from before it; -1
/// if all are done. Labs that are not of the course come only after one of their own chapter.
int nextAfter(int lab, const QList<LabInfo>& labs, const QList<LabProgress>& progress, const QString& level,
    const QStringList& way = {});

} // namespace halab::app
