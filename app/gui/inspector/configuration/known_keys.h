#pragma once

// The commonly used keys of Prometheus and Alertmanager configuration files and of Kubernetes manifests. The editor
// uses them for completion and help.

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
        /// A network address in the form HOST:PORT.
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
};

/// Returns the known keys that can be nested under `path`, such as {"alerting", "alertmanagers"}. The list may omit
/// less common keys. Empty if `path` is unknown or accepts arbitrary keys.
QList<KnownKey> knownKeys(lab::NodeKind kind, bool isMainConfig, const QStringList& path);
/// Returns the description of the configuration key at the YAML path `path`. If that key is unknown, the result's `key`
/// member is empty.
KnownKey knownKey(lab::NodeKind kind, bool isMainConfig, const QStringList& path);

QString valueTypeName(KnownKey::ValueType type); ///< Returns a translated name such as "duration".

} // namespace halab::app
