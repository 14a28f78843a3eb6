#pragma once

#include <QStringList>

#include <functional>

class QObject;

namespace halab::app {

/// Runs `halab-window` a second time, without a display; it ends with `owner`. `ended` hears whether it did what it was
/// asked for, and what it said if not. Only where there is Ability::Programs.
void runAnotherWindow(const QStringList& arguments, QObject* owner,
    const std::function<void(bool isDone, const QString& complaint)>& ended);

} // namespace halab::app
