// Verifies that the window's tests run with a QAbstractItemModelTester on the models of their views.

#include "app/model_tester.h"
#include "support/registry.h"

#include <QAbstractItemModelTester>
#include <QListView>
#include <QSortFilterProxyModel>
#include <QStringListModel>

namespace halab::test {

/// A list model in the halab namespace. The test needs it because only models in that namespace get a
/// QAbstractItemModelTester.
class ProjectListModel : public QStringListModel { };

} // namespace halab::test

class ModelTesterTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void testsSourceModelOfShownViewUntilItIsLarge()
    {
        halab::test::ProjectListModel model;
        const auto testerCount = [&] { return model.findChildren<QAbstractItemModelTester*>().size(); };
        QSortFilterProxyModel proxy;
        proxy.setSourceModel(&model);
        QListView view;
        view.setModel(&proxy);
        view.show();
        QCOMPARE(testerCount(), 1);
        view.hide();
        view.show();
        QVERIFY(model.insertRows(0, halab::test::maxTestedRows));
        QCOMPARE(testerCount(), 1);
        QVERIFY(model.insertRows(0, 1));
        QCOMPARE(testerCount(), 0);
    }
};

HALAB_TEST(ModelTesterTest, "model_tester")
#include "model_tester_test.moc"
