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
    enum class ValueType {
        Text,
        Duration,
        Boolean,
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
    ValueType type = ValueType::Text;
    QString description;
    QString childBlock{}; ///< The ID of the set of keys nested under this key; empty if unknown.
    bool isList = false;

    bool hasChildren() const { return isList || type == ValueType::Block || type == ValueType::Labels; }
};

/// Returns the keys allowed under `path`, the enclosing keys from the outermost inwards. Empty if any key is allowed or
/// none is known.
QList<KnownKey> knownKeys(lab::NodeKind kind, bool isMainConfig, const QStringList& path);
/// Looks up the last key of `path`. The result has an empty `key` if it is unknown.
KnownKey knownKey(lab::NodeKind kind, bool isMainConfig, const QStringList& path);

QString valueTypeName(KnownKey::ValueType type); ///< Returns a translated name such as "duration".

} // namespace halab::app
