#pragma once

// F1: what is here, what can be done, what happens now, what to try next. In words, for who cannot see the picture and
// for who has lost the thread.

#include "exercise/snapshot.h"

#include <QDialog>
#include <QString>

#include <functional>

namespace halab::app {

struct Here {
    QString what, canDo, now, next;
};

/// Of a lab; `chosen` is the node that the inspector shows.
Here hereInLab(const lab::Snapshot& snapshot, const QString& chosen);

/// Shows it as a text that can be read line by line; the lab goes on. `keys` opens the list of keys.
void showHere(QWidget* parent, const Here& here, const std::function<void()>& keys);

} // namespace halab::app
