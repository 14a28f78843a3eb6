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

/// Always stores the text, since a desktop window is never reloaded. Returns false only if the text exceeds the size
/// limit of a browser tab.
bool writeTabStorage(const QString& key, const QString& text)
{
    tabStorageEntries().insert(key, text);
    return text.size() <= tabValueLengthMax;
}

} // namespace halab::app
