#pragma once

// What the nodes' series are called: metrics, labels and values, asked for when they are wanted and kept for a while.

#include "gui/inspector/expression/completions.h"

#include <QElapsedTimer>
#include <QHash>
#include <QObject>

namespace halab::app {

class LabAccess;

class SeriesNames : public QObject {
    Q_OBJECT

public:
    explicit SeriesNames(LabAccess& controller, QObject* parent = nullptr);

    /// What is known now; what is missing or old is asked for, and arrived() tells of it.
    KnownNames of(const QString& node, const CompletionContext& context);
    /// Empty while they are not known.
    QStringList metrics(const QString& node) const;
    void clear();

Q_SIGNALS:
    void arrived(const QString& node);

private:
    struct List {
        QStringList names;
        QElapsedTimer age;
        bool underWay = false;
        bool known = false;
    };
    const QStringList& list(const QString& node, const QByteArray& target);
    void askForHelp(const QString& node);

    LabAccess& m_controller;
    QHash<QString, List> m_lists; ///< by node and target
    QHash<QString, QHash<QString, QString>> m_help; ///< by node, by metric
    quint64 m_generation = 0; ///< answers from before clear() are dropped

    static constexpr int freshMs = 10'000;
    static constexpr int listsMax = 128;
    static constexpr qsizetype namesMax = 100'000;
};

} // namespace halab::app
