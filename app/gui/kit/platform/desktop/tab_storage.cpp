#include "gui/kit/platform/tab_storage.h"

#include <QHash>

namespace halab::app {

namespace {

QHash<QString, QString>& tabStorageEntries()
{
    static QHash<QString, QString> entries;
    return entries;
}

} // namespace

QString readTabStorage(const QString& key) { return tabStorageEntries().value(key); }

/// Stores the text in memory, which is enough because a desktop window is never reloaded. Like the browser build,
/// returns false if the text exceeds tabValueLengthMax. The text is stored even then.
bool writeTabStorage(const QString& key, const QString& text)
{
    tabStorageEntries().insert(key, text);
    return text.size() <= tabValueLengthMax;
}

} // namespace halab::app
