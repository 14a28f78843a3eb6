#include "app/model_tester.h"

#include <QAbstractItemModelTester>
#include <QAbstractItemView>
#include <QAbstractProxyModel>
#include <QCoreApplication>

#include <typeinfo>

namespace halab::test {
namespace {

void attachTester(QAbstractItemModel* model)
{
    const auto findTester = [model] {
        return model->findChild<QAbstractItemModelTester*>({}, Qt::FindDirectChildrenOnly);
    };
    const bool isProjectModel = QByteArrayView(typeid(*model).name()).contains("halab"); // not every model has Q_OBJECT
    if (!isProjectModel || findTester() || model->rowCount() > maxTestedRows)
        return;
    const auto detachIfLarge = [model, findTester] {
        if (model->rowCount() > maxTestedRows)
            delete findTester();
    };
    // These are connected first, so they run before the tester's own slots.
    QObject::connect(model, &QAbstractItemModel::rowsInserted, model, detachIfLarge);
    QObject::connect(model, &QAbstractItemModel::modelReset, model, detachIfLarge);
    new QAbstractItemModelTester(model, model);
}

/// Event filter that attaches model testers whenever an item view is shown.
class ShownViewFilter : public QObject {
public:
    using QObject::QObject;

protected:
    bool eventFilter(QObject* watched, QEvent* event) override
    {
        const auto* view = event->type() == QEvent::Show ? qobject_cast<QAbstractItemView*>(watched) : nullptr;
        for (auto* model = view ? view->model() : nullptr; model;) {
            attachTester(model);
            const auto* proxy = qobject_cast<QAbstractProxyModel*>(model);
            model = proxy ? proxy->sourceModel() : nullptr;
        }
        return false;
    }
};

} // namespace

void installModelTesters(QCoreApplication& application)
{
    application.installEventFilter(new ShownViewFilter(&application));
}

} // namespace halab::test
