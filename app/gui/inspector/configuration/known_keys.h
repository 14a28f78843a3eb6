#pragma once

// The valid keys of Prometheus and Alertmanager configuration files, with types and descriptions, for completion and
// help.

#include "base/time.h"
#include "exercise/node_state.h"

#include <QList>
#include <QString>
#include <QStringList>

namespace halab::app {

struct KnownKey {
    enum class Value {
        Text,
        Duration,
        YesNo,
        Number,
        /// HOST:PORT.
        Address,
        Url,
        /// A label name.
        Label,
        /// A map with arbitrary keys, such as a label set.
        Labels,
        /// The name of a receiver.
        Receiver,
        File,
        /// A relabelling action.
        Action,
        /// A nested mapping.
        Block,
        List
    };

    QString key;
    Value value = Value::Text;
    QString about;
    QString block{}; ///< The ID of the set of keys nested under this key; empty if unknown.
    bool isList = false;

    bool opens() const { return isList || value == Value::Block || value == Value::Labels; }
};

/// Returns the keys allowed under `path`, the enclosing keys from the outermost inwards. Empty if any key is allowed or
/// none is known.
QList<KnownKey> knownKeys(lab::NodeKind kind, bool isMain, const QStringList& path);
/// Looks up the last key of `path`. The result has an empty `key` if it is unknown.
KnownKey knownKey(lab::NodeKind kind, bool isMain, const QStringList& path);

QString valueName(KnownKey::Value value); ///< Returns a translated name such as "duration".

} // namespace halab::app
